import { formatDuration } from '../../../base/text/words.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { listRebalanceLoops } from '../progress/rebalance-loops.ts';
import { broken, held, notChecked, type ServiceGuarantee } from './guarantee.ts';

/** Each rebalance pauses partitions and can repeat records, even if a test is too short to show that. */
export const groupSettles = {
  id: 'group-settles',
  subject: 'whether the group of your service settles',
  field: 'needlessRebalances',
  explainedBy: ['rebalances'],
  ownNumber: {
    label: 'needless rebalances of the service',
    description:
      'Rebalances of a group that never settled, while Kafka was healthy and all instances were running',
  },
  remedy: {
    action: 'Find out what keeps the group rebalancing',
    advice:
      'A consumer must stay in its group for as long as its instance runs. The logs of the service and of the coordinator give the reason for each rebalance. If it is not in your code, try a newer version of your framework or library.',
  },
  needsTime: (progress) => listRebalanceLoops(progress)[0]?.isEndless === false,
  judge(_, evidence) {
    if (evidence === undefined) return undefined;
    const { progress, healedNs } = evidence;
    if (progress.groups.length === 0)
      return progress.hasRequests ? undefined : notChecked('kafka-chaos could not identify its group');
    const [worst] = listRebalanceLoops(progress, healedNs);
    if (worst === undefined) return held('the rebalances ended');
    const { group, rebalances, sinceNs, isEndless } = worst;
    if (!isEndless) return notChecked(`the group ${group} rebalanced shortly before the run ended`);
    const time = formatDuration((progress.untilNs - sinceNs) / nsPerMs);
    return broken(
      rebalances,
      `kept rebalancing: the group ${group} had ${rebalances} rebalances in ${time}, although no instance started or ended`,
      progress.partitions.find(({ readers }) => readers.some((each) => each.group === group))?.source,
    );
  },
} as const satisfies ServiceGuarantee;
