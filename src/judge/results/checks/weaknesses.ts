/** Names the weakness of a cluster that is behind a count. */
import { shortenList } from '../../../base/text/words.ts';
import { describeReplication } from '../../../model/cluster/min-isr.ts';
import { isMeasuredTopicFragile, listFragileTopics, nameTopics } from '../fragile-topics.ts';
import type { Measure, MeasuredRun } from '../measures.ts';
import { listUnavailableUntilHealed } from '../until-healed.ts';

export const weaknesses: Partial<Record<Measure, (run: MeasuredRun) => string>> = {
  'topics.unwritable': (run) =>
    Array.from(
      Map.groupBy(listFragileTopics(run), describeReplication),
      ([cause, same]) => `${nameTopics(same, run)} cannot be written to while a broker is down (${cause})`,
    ).join('; '),
  'risks.triggered': ({ objectives }) =>
    `your own cluster does not survive this failure (${objectives?.risks?.triggered.join(', ')})`,
  'outages.untilHealed': (run) =>
    `${shortenList(listUnavailableUntilHealed(run).join(', '))} stayed unavailable until the fault was healed${explainStandstill(run)}`,
};

function explainStandstill(run: MeasuredRun): string {
  const { cluster, faults, workload } = run;
  const count = (role: string): [hit: number, all: number] => {
    const nodes = cluster.nodes.filter(({ roles }) => roles.includes(role));
    return [nodes.filter(({ name }) => faults[0]?.nodes.includes(name)).length, nodes.length];
  };
  const [lostVoters, voters] = count(run.mode === 'zk' ? 'zookeeper' : 'controller');
  if (lostVoters > 0 && 2 * lostVoters >= voters)
    return `, because the quorum has no majority without ${lostVoters} of its ${voters} members`;
  const { replicationFactor = 0, minIsr = 0 } = workload;
  if (isMeasuredTopicFragile(run)) return ` (${describeReplication({ replicationFactor, minIsr })})`;
  const [lostBrokers, brokers] = count('broker');
  return lostBrokers > 1 ? `; ${lostBrokers} of ${brokers} brokers were down` : '';
}
