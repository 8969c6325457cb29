/**
 * Finds ACLs that were withdrawn during the change and are back at its end, as after a sync that deletes all
 * rules and adds them again. The probe has another login than the user's applications, so it does not notice
 * their outage.
 */

import { formatDuration } from '../../../base/text/words.ts';
import type { Changes } from '../../../model/history/changes.ts';
import type { WithdrawnAcl } from '../events.ts';
import type { EvidenceContext } from './context.ts';
import { notChecked } from './finding.ts';

export function trackWithdrawals({ clock, report, isAllowed }: EvidenceContext) {
  const statement = 'permissions-kept';
  const ongoing = new Map<string, WithdrawnAcl & { sinceNs: number }>();
  /** It has only the times that have ended. */
  const longest = new Map<string, WithdrawnAcl & { ms: number }>();
  let pauseMs: number | undefined;
  return {
    /** @param pollMs the time between two polls */
    add({ set, removed }: Changes<WithdrawnAcl>, pollMs: number): void {
      pauseMs = pollMs;
      for (const [name, acl] of set) ongoing.set(name, { ...acl, sinceNs: clock.now() });
      for (const name of removed) {
        const { sinceNs, ...acl } = ongoing.get(name)!;
        longest.set(name, {
          ...acl,
          ms: Math.max(longest.get(name)?.ms ?? 0, (clock.now() - sinceNs) / 1e6),
        });
      }
    },
    /** @param reason if the brokers cannot list ACLs */
    conclude(limitMs: number, reason = 'the Kafka user has no Describe permission') {
      if (pauseMs === undefined) return report(notChecked(statement, 'ACLs', reason));
      for (const [name, { permission, resourceName, ms }] of longest) {
        const text = `ACL ${name} was ${permission === 'DENY' ? 'in force' : 'missing'} for ${formatDuration(ms)} during the change`;
        if (!isAllowed(resourceName)) report({ statement, state: ms > limitMs ? 'broken' : 'noted', text });
      }
      if (pauseMs <= limitMs) return report({ statement, state: 'proved', text: '' });
      const text = `whether any ACL was missing for less than ${formatDuration(pauseMs)}`;
      report(notChecked(statement, text, 'the cluster has too many ACLs to poll them often enough'));
    },
  };
}
