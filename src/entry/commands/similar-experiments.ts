/** Experiments that are easy to confuse with one of the suite `essentials`, and how their methods differ. */

interface Similar {
  name: string;
  essential: string;
  /** Follows "like ESSENTIAL, but". */
  difference: string;
}

const untilWritable = 'only until Kafka recovers';
const withStreams = 'with Kafka Streams by default';

const rows: [name: string, essential: string, difference: string][] = [
  ['kill-leader', 'broker-crashes', untilWritable],
  ['pause-leader', 'broker-hangs', 'for 25 s'],
  ['frozen-leader', 'broker-hangs', 'for 70 s'],
  ['isolated-leader', 'broker-is-cut-off', 'cuts off a partition leader for 30 s'],
  ['rolling-restart', 'brokers-restart', 'always three brokers'],
  ['zk-controller-killed', 'controller-broker-crashes', untilWritable],
  ['kill-controller', 'controller-crashes', 'for 10 s'],
  ['group-coordinator-killed', 'coordinator-crashes', untilWritable],
  ['fill-disk', 'disk-is-full', untilWritable],
  ['slow-disk-leader', 'disk-is-slow', 'the disk stalls for 20 s'],
  ['service-instance-crashes', 'service-crashes', 'a second instance takes over'],
  ['streams-service-dies-before-commit', 'service-dies-before-commit', withStreams],
  ['streams-service-dies-before-output', 'service-dies-before-output', withStreams],
  ['service-rolling-deploy', 'service-is-deployed', 'four instances in turn'],
  ['store-stays-away', 'store-is-away', 'once, for six minutes'],
  ['zone-lost', 'zone-is-lost', `always zone a, and ${untilWritable}`],
  ['zk-leader-killed', 'zookeeper-crashes', 'for 10 s'],
];

export const similarExperiments: readonly Similar[] = rows.map(([name, essential, difference]) => ({
  name,
  essential,
  difference,
}));

export const describeSimilar = ({ essential, difference }: Similar): string =>
  `like ${essential}, but ${difference}`;
