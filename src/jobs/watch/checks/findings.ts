/**
 * The statements about the user's own topics, groups and clients. Observers report findings for them; without
 * one, nothing is proved.
 */

import { type CheckResult, weighEvidence } from '../../../judge/extensions/check.ts';
import type { Finding, StatementName } from '../evidence/finding.ts';

interface Wording {
  title: string;
  /** What was not checked, if there is no finding. */
  subject: string;
  advice?: string;
}

export const statements = {
  'topics-visible': { title: 'Your topics were watched', subject: 'your topics' },
  'topic-records': {
    title: 'No topic lost records',
    subject: 'the records of your topics',
    advice:
      'Stop the change, and have the producers send the lost records again. Look for an unclean leader election or a lost disk.',
  },
  'unread-records': {
    title: 'No group lost unread records',
    subject: 'unread records',
    advice:
      'Let all consumer groups catch up before you delete records or reduce the retention. If the loss is intended, pass the name of the group or topic to --allow.',
  },
  'new-clients': {
    title: 'New clients can connect',
    subject: 'new clients',
    advice:
      'Repair the credentials, certificates or listeners now: running applications will fail as soon as they reconnect.',
  },
  'permissions-kept': {
    title: 'No permission was temporarily revoked',
    subject: 'ACLs',
    advice: 'Add new ACLs before you delete old ones, and check that the applications have recovered.',
  },
  'safe-restarts': {
    title: 'Each broker was in sync before the next one stopped',
    subject: 'the order of restarts',
    advice:
      'Wait until there are no under-replicated partitions before you stop the next broker; an open port is not enough. If you meant the restarts to overlap, add --allow overlapping-restarts.',
  },
  'clean-stops': {
    title: 'No broker stopped without a controlled shutdown',
    subject: 'how the brokers stopped',
    advice:
      'Stop each broker with SIGTERM, and wait until its process has exited. Check that the signal reaches the JVM, and that the grace period is long enough. If you meant to crash or disconnect a broker, add --allow unclean-stops.',
  },
  'writes-resume': {
    title: 'Your producers resumed writing',
    subject: 'your producers',
    advice:
      'Check the logs of these producers: the brokers may now reject their records, logins or request versions. If a job was meant to end, pass its topic to --allow.',
  },
  'groups-resume': {
    title: 'Your consumer groups resumed where they left off',
    subject: 'your consumer groups',
    advice:
      'Check the logs and the offsets of these consumers. If you meant to stop or reset a group, pass its name to --allow.',
  },
  latency: {
    title: 'Writes as fast as before',
    subject: 'latency',
    advice:
      'Look for a changed replication setting, a quota or a slow broker. To accept the latency, add --allow latency.',
  },
  'leader-spread': { title: 'Leaders distributed as before', subject: 'the distribution of leaders' },
  'brokers-measured': {
    title: 'Writes were measured on every broker that leads your partitions',
    subject: 'new brokers',
  },
  operator: { title: 'No new warning from the operator', subject: "the operator's warnings" },
} as const satisfies Record<StatementName, Wording>;

/** More failures or notes of one statement than this are only counted. The checklist has all of them. */
const mostPhrases = 3;

export function checkStatement(name: StatementName, findings: readonly Finding[]): CheckResult {
  const { title, subject, advice }: Wording = statements[name];
  const own = findings.filter(({ statement }) => statement === name);
  const list = (wanted: Finding['state']) => own.filter(({ state, text }) => state === wanted && text !== '');
  const phrase = (wanted: Finding['state']) => {
    const texts = list(wanted).map(({ text }) => text);
    const more = texts.length - mostPhrases;
    return more > 1
      ? [...texts.slice(0, mostPhrases), `and ${more} more, which are listed in the report`]
      : texts;
  };
  const gaps =
    own.length === 0
      ? [{ subject, reason: 'the watch ended before this check' }]
      : list('not-checked').map(({ text, reason = '' }) => ({ subject: text, reason }));
  const [failures, doubts] = [phrase('broken'), phrase('unknown')];
  const isProved = own.length > 0 && own.every(({ state }) => state === 'proved');
  const found = [
    ...(['broken', 'unknown', 'noted'] as const).flatMap((state) => list(state).map(({ text }) => text)),
    ...gaps.map(({ subject, reason }) => `not checked: ${subject} (${reason})`),
  ];
  return {
    id: name,
    title,
    ...weighEvidence(failures, doubts, isProved ? 'held' : 'not-checked'),
    finding: found.join('; ') || (phrase('proved')[0] ?? 'yes'),
    claims: phrase('proved'),
    gaps,
    notices: phrase('noted'),
    ...(advice !== undefined && { advice }),
  };
}
