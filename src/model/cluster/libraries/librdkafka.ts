/** librdkafka and its bindings, such as the clients of Confluent. */
import type { Library } from './library.ts';

const common = {
  'request.timeout.ms': ['socket.timeout.ms', 60_000],
  'socket.connection.setup.timeout.ms': ['socket.connection.setup.timeout.ms', 30_000],
  'retry.backoff.ms': ['retry.backoff.ms', 100],
  'retry.backoff.max.ms': ['retry.backoff.max.ms', 1_000],
  'metadata.max.age.ms': ['topic.metadata.refresh.interval.ms', 300_000],
} as const;

const settings: Library['settings'] = {
  producer: {
    ...common,
    retries: ['message.send.max.retries', 2_147_483_647],
    'delivery.timeout.ms': ['message.timeout.ms', 300_000],
  },
  consumer: {
    ...common,
    'session.timeout.ms': ['session.timeout.ms', 45_000],
    'heartbeat.interval.ms': ['heartbeat.interval.ms', 3_000],
    'max.poll.interval.ms': ['max.poll.interval.ms', 300_000],
    'fetch.max.wait.ms': ['fetch.wait.max.ms', 500],
  },
};

/**
 * In librdkafka, these are how long a broker may wait for its replicas, and how long metadata stays in the
 * cache.
 */
export const librdkafkaHomonyms: readonly string[] = ['request.timeout.ms', 'metadata.max.age.ms'];

export const librdkafka: Library = {
  title: 'librdkafka',
  software: /rdkafka|^confluent-kafka/,
  clientId: /^rdkafka$/,
  settings,
  since: { 'socket.connection.setup.timeout.ms': '1.9', 'retry.backoff.max.ms': '2.3' },
  oldest: '1.9',
  requirements: [
    // Older versions repeat their nonce (librdkafka #4895). Kafka 3 tolerates that.
    {
      kafka: '4.0',
      atLeast: '2.6.1',
      onlyWith: 'SCRAM',
      reason: 'it rejects the SCRAM login of that version',
    },
    { kafka: '4.0', atLeast: '1.8.2' },
  ],
  // The bindings for Python, Go and .NET have the version numbers of librdkafka.
  findOwnVersion: (told, software) =>
    /rdkafka-(.+)/.exec(told)?.[1] ?? (/^librdkafka$|-(python|go|dotnet)$/.test(software) ? told : undefined),
  remedies: {
    'await-send': 'call flush(), and check each delivery report, before you store or commit the offset',
    'rewind-after-failed-send':
      'call seek() with the offset of the input if its delivery report has an error, and store no later offset',
    'commit-after-handling': 'store or commit each offset yourself after the work',
    'no-auto-commit': 'check that enable.auto.offset.store or enable.auto.commit is false',
    'retry-send': 'check that message.timeout.ms and retries are not below their defaults',
    'survive-failed-commit': 'log the error of commit(), and poll again unless the error is fatal',
    'acks-all': 'set acks=all',
    'keep-order': 'check that enable.idempotence is true (the default is false)',
    'read-committed': 'set isolation.level=read_committed',
    'start-at-earliest': 'check that auto.offset.reset is earliest',
    'close-on-shutdown': 'call flush() on the producer, and then close() on the consumer',
    'commit-on-revoke': 'commit in the rebalance callback (on_revoke in Python)',
    'slow-handler': 'poll more often, or raise max.poll.interval.ms',
    'restart-consumer': 'keep polling after an error unless it is fatal',
    'refresh-metadata': 'lower topic.metadata.refresh.interval.ms',
  },
};
