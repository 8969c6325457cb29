/** The numbers in the README, and in the sections that introduce the findings. */
import { common, countRuns, median, probeTimeout, select, total, writes } from '../stored-runs.ts';
import { figure, type Trace, type Traces } from '../trace.ts';
import { selectDeadLeaders, selectSessions } from './brokers.ts';
import { lostBy } from './clients.ts';

export const overviewTraces: Traces = {
  'How the figures were measured'() {
    return {
      versions: ['kafkajs is version 2.2.4', '@platformatic/kafka is version 2.12', '2.12 or 2.15 elsewhere'],
      parameters: [
        "three brokers with Kafka's default settings",
        'three partitions, three replicas',
        'two CPU cores',
        'timeout of 2 s, the probe',
        '30 s, it waits',
      ],
    };
  },
};

export function traceReadme(): Trace {
  const { kraft, zk } = selectDeadLeaders();
  const short = selectSessions('kill-leader', 3000);
  const reported = common(
    short,
    ({ cluster }) => cluster.effectiveConfig['broker-1']!['broker.session.timeout.ms']!,
  );
  const idempotent = select('requests', 'lost-answer-idempotent');
  return {
    figures: [
      figure`stops writes for ${median(kraft, writes)} in KRaft, and for ${median(zk, writes)} with ZooKeeper`,
      figure`medians of ${kraft.length} and ${zk.length} runs, for a client with a timeout of ${probeTimeout([...kraft, ...zk])}`,
      figure`stopped writes for only ${median(short, writes)} (median of ${countRuns(short)}), while the brokers still reported ${reported}`,
      figure`${total(idempotent, ({ faults }) => faults.length)} lost responses made it lose ${total(idempotent, lostBy('kafkajs'))} records`,
      figure`lost ${total(idempotent, lostBy('java'))}.`,
    ],
    versions: ['kafkajs 2.2.4'],
    parameters: ['3000 on the controllers'],
  };
}
