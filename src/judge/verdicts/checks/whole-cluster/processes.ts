import type { Gap } from '../../../../base/gap.ts';
import type { LogGap } from '../../../../model/cluster/logged-errors.ts';
import type { Death } from '../../../../model/history/measures/whole-cluster/deaths.ts';
import type { UnreadLog } from '../../../../model/history/measures/whole-cluster/unread-logs.ts';
import { weighEvidence } from '../../../extensions/check.ts';
import { addLogged, adviceOnDefect, defineClusterCheck } from './define.ts';

export const noCrash = defineClusterCheck({
  id: 'no-crash',
  title: 'No node crashed, and no thread died',
  subject: 'processes',
  judge({ deaths, unreadLogs = [] }) {
    if (deaths === null) return undefined;
    const { kafka = [], machine = [], fault = [] } = Object.groupBy(deaths, ({ causedBy }) => causedBy);
    const [failures, doubts, explained] = [
      describeDeaths(kafka),
      describeDeaths(machine),
      describeDeaths(fault),
    ];
    const gaps = describeUnreadLogs(unreadLogs);
    const all = [
      ...failures,
      ...doubts,
      ...explained.map((text) => `a fault explains that ${text}`),
      ...gaps.map(({ subject, reason }) => `not checked: ${subject}, because ${reason}`),
    ];
    return {
      ...weighEvidence(failures, doubts, gaps.length === 0 ? 'held' : 'not-checked'),
      finding: all.join('; ') || 'none',
      gaps,
      cause: failures.length === 0 ? 'its machine was short of CPU time, memory or disk space' : undefined,
      advice: adviceOnDefect,
    };
  },
});

const gapWords: Record<LogGap, Gap> = {
  'no-message': { subject: 'dead threads', reason: 'kafka-chaos received no message from the log' },
  'unknown-layout': {
    subject: 'dead threads',
    reason: 'kafka-chaos does not understand the layout of the log',
  },
  'no-cleaner': {
    subject: 'the log cleaner',
    reason: 'the log had no message of it; by default, Kafka writes these only to log-cleaner.log',
  },
};

const describeUnreadLogs = (logs: readonly UnreadLog[]): Gap[] =>
  Array.from(
    Map.groupBy(logs, ({ gap }) => gap),
    ([gap, same]) => {
      const { subject, reason } = gapWords[gap];
      return {
        subject: `${subject} of ${same
          .map(({ node }) => node)
          .sort()
          .join(', ')}`,
        reason,
      };
    },
  );

/** A node that is started again dies in the same way, so only its first death counts. */
const describeDeaths = (deaths: readonly Death[]): string[] =>
  Array.from(Map.groupBy(deaths, ({ node }) => node).values(), ([first]) => describeDeath(first!));

function describeDeath({ node, thread, exitCode, isAtStart, logged }: Death): string {
  if (thread !== undefined) return addLogged(`${node} lost its thread ${thread}`, logged);
  const exit = `${node} ${isAtStart ? 'crashed after its restart' : 'crashed'}`;
  return logged === null ? `${exit} with exit code ${exitCode}` : addLogged(exit, logged);
}
