/**
 * Finds ACLs that were withdrawn during the change and are back at its end, as after a sync that deletes all
 * rules and adds them again. The probe has another login than the user's applications, so it does not notice
 * their outage.
 */

import { formatDuration } from '../../../base/text/words.ts';
import { fetchAcls } from '../../../kafka/requests/acls.ts';
import { ifAvailable } from '../../../kafka/requests/request.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { type AclRule, formatAcl, subtractAcls } from '../../../model/cluster/description.ts';
import { compareAcls } from './restriction-rules.ts';
import type { Restrictions } from './restrictions.ts';
import type { ConnectedScene } from './scene.ts';

/** An ACL has about 50 bytes, so this keeps the responses below 5 KB/s. */
const pausesMs = { shortest: 1_000, perAcl: 10 };

export interface PermissionObserver {
  /** Returns when the scene has ended. */
  follow(): Promise<void>;
  sample(): Promise<void>;
  /** @param limitMs the longest outage that the user accepts */
  conclude(limitMs: number): void;
}

/** @param whyUnsupported if the brokers cannot list ACLs */
export async function observePermissions(
  scene: ConnectedScene,
  restrictions: Restrictions,
  whyUnsupported?: string,
): Promise<PermissionObserver> {
  const { connections, clock, report, signal, isAllowed } = scene;
  const statement = 'permissions-kept';
  const read = () => connections.sendToAny(fetchAcls);
  const first = await ifAvailable(read());
  const withdrawals = trackWithdrawals(first ?? []);
  const calmPauseMs = Math.max(pausesMs.shortest, pausesMs.perAcl * (first?.length ?? 0));
  const sample = async (): Promise<void> => {
    if (first == null || signal.aborted) return;
    const askedNs = clock.now();
    const acls = await read().catch(() => null);
    if (acls === null) return;
    withdrawals.add(acls, clock.now() / 1e6);
    restrictions.add('ACLs', compareAcls(first, acls), askedNs, clock.now());
  };
  return {
    sample,
    async follow() {
      // Without an authorizer, or the permission to read its rules, there is nothing to follow.
      while (first != null && !signal.aborted) {
        await pause(
          withdrawals.isOngoing() ? Math.max(pausesMs.shortest, calmPauseMs / 10) : calmPauseMs,
          signal,
        );
        await sample();
      }
    },
    conclude(limitMs) {
      if (first === undefined)
        return report({
          statement,
          state: 'not-checked',
          text: 'ACLs',
          reason: whyUnsupported ?? 'the Kafka user has no Describe permission',
        });
      for (const { acl, ms } of withdrawals.longest.values()) {
        const text = `ACL ${formatAcl(acl)} was ${acl.permission === 'DENY' ? 'in force' : 'missing'} for ${formatDuration(ms)} during the change`;
        if (!isAllowed(acl.resourceName))
          report({ statement, state: ms > limitMs ? 'broken' : 'noted', text });
      }
      if (calmPauseMs <= limitMs) return report({ statement, state: 'proved', text: '' });
      const text = `whether any ACL was missing for less than ${formatDuration(calmPauseMs)}`;
      report({
        statement,
        state: 'not-checked',
        text,
        reason: 'the cluster has too many ACLs to poll them often enough',
      });
    },
  };
}

/**
 * `longest` has, by ACL, the longest time in which an ALLOW was missing or a new DENY existed. It has only
 * times that have ended.
 */
export function trackWithdrawals(first: readonly AclRule[]) {
  const ongoing = new Map<string, { acl: AclRule; sinceMs: number }>();
  const longest = new Map<string, { acl: AclRule; ms: number }>();
  return {
    longest,
    isOngoing: (): boolean => ongoing.size > 0,
    add(acls: readonly AclRule[], nowMs: number): void {
      const withdrawn = [
        ...subtractAcls(first, acls).filter(({ permission }) => permission === 'ALLOW'),
        ...subtractAcls(acls, first).filter(({ permission }) => permission === 'DENY'),
      ];
      const harmful = new Map(withdrawn.map((acl) => [formatAcl(acl), acl]));
      for (const [key, acl] of harmful) if (!ongoing.has(key)) ongoing.set(key, { acl, sinceMs: nowMs });
      for (const [key, { acl, sinceMs }] of ongoing) {
        if (harmful.has(key)) continue;
        longest.set(key, { acl, ms: Math.max(longest.get(key)?.ms ?? 0, nowMs - sinceMs) });
        ongoing.delete(key);
      }
    },
  };
}
