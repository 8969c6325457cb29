/** Services on the JVM whose framework owns the poll loop, or whose group is no consumer group. */
import { type Case, type Cases, findInput } from '../case.ts';

type Part = Omit<Case, 'truth'>;

const twoInstances = {
  library: 'java',
  // The remaining instance learns of a rebalance with its next heartbeat.
  consumer: { 'session.timeout.ms': '10000', 'heartbeat.interval.ms': '1000' },
  experiment: 'service-is-deployed',
  keys: { patience: '30s', instances: 2, 'any-order': true },
} as const;

const useReactor = (version: string): Part => ({
  ...twoInstances,
  version: '3.9.2',
  program: 'reactor',
  packages: [`io.projectreactor.kafka:reactor-kafka:${version}`],
  // Records in flight are handled again by the next consumer.
  otherCauses: ['no-commit-on-rebalance', 'no-commit-on-shutdown'],
});

const useRetryTopic = (version: string): Part => ({
  ...twoInstances,
  version: '3.2.3',
  program: 'spring-retry-topic',
  packages: [`org.springframework.kafka:spring-kafka:${version}`],
  keys: { ...twoInstances.keys, 'service-client': 'spring', 'input-rate': 50 },
});

/** With the newer protocols, the brokers choose the session timeout. */
const shortenSession = (protocol: 'streams' | 'share'): string[] =>
  ['session', 'min.session'].map((name) => `broker:group.${protocol}.${name}.timeout.ms=10000`);

const streams: Part = {
  library: 'java',
  version: '4.4.0',
  program: 'streams',
  packages: ['org.apache.kafka:kafka-streams:4.4.0'],
  consumer: { 'session.timeout.ms': '10000' },
  experiment: 'service-crashes',
};

const streamsProtocol: Part = {
  ...streams,
  consumer: { 'group.protocol': 'streams' },
  keys: { kafka: '4.4.0', set: shortenSession('streams') },
};

const counts: Part = {
  ...streams,
  experiment: 'service-dies-before-commit',
  keys: { patience: '20s', expect: 'exactly-once', record: findInput('counts.ts') },
  // With a check function, kafka-chaos does not know which input has caused an output.
  unchecked: ['no-loss', 'no-duplicates', 'in-order', 'commits-follow-work', 'restart-resumes'],
};

export const frameworks: Cases = {
  'reactor-kafka-259': {
    truth: 'After a rebalance with records in flight, it keeps working, but never commits a partition again.',
    ...useReactor('1.3.9'),
    race: 'A partition with records in flight must stay with its consumer in the last rebalance.',
    broken: ['commits-follow-work'],
  },
  'spring-kafka-2525': {
    truth: 'A partition of its retry topic that is paused at a rebalance is never resumed. Nothing is lost.',
    ...useRetryTopic('2.9.4'),
    race: 'A paused partition must stay with its consumer in the last rebalance.',
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching'],
  },
  'streams-counts-twice': {
    truth: 'Without transactions, it counts the orders since its last commit again after a crash.',
    ...counts,
    consumer: { ...counts.consumer, 'isolation.level': 'read_committed' },
    broken: ['correct-output'],
    causes: ['crash-before-commit'],
  },

  'reactor-kafka-259-fixed': {
    truth: 'It is correct. It handles records in parallel, and its commits follow them.',
    ...useReactor('1.3.25'),
  },
  'spring-kafka-2525-fixed': {
    truth: 'It is correct. Some orders wait for a few seconds in a retry topic, which a second group reads.',
    ...useRetryTopic('2.9.13'),
  },
  'streams-counts-once': {
    truth: 'It is correct. With transactions, its counts survive a crash.',
    ...counts,
    consumer: { ...counts.consumer, 'processing.guarantee': 'exactly_once_v2' },
  },
  'streams-classic': { truth: 'It is correct. After a crash, it reads its changelog again.', ...streams },
  'streams-protocol': {
    truth: 'It is correct. It uses a streams group, and reads its changelog again after a crash.',
    ...streamsProtocol,
  },
  'streams-protocol-cannot-grow': {
    truth: 'It is correct. It uses a streams group and a changelog, so no partitions may be added.',
    ...streamsProtocol,
    experiment: 'partitions-are-added',
  },
  'share-group': {
    truth: 'It is correct. A share group has no order, and delivers the records of a dead consumer late.',
    library: 'java',
    version: '4.4.0',
    program: 'java-share',
    experiment: 'service-dies-before-output',
    keys: {
      kafka: '4.4.0',
      set: [
        ...shortenSession('share'),
        'broker:group.share.record.lock.duration.ms=15000',
        'broker:share.coordinator.state.topic.num.partitions=3',
      ],
    },
    unchecked: ['in-order', 'commits-follow-work', 'restart-resumes', 'group-settles'],
  },
};
