import type { Library } from './library.ts';

const common = {
  'request.timeout.ms': ['requestTimeout', 30_000],
  'retry.backoff.max.ms': ['retryDelay', 1_000],
} as const;

export const platformatic: Library = {
  title: '@platformatic/kafka',
  software: /^platformatic-kafka$/,
  settings: {
    producer: {
      ...common,
      retries: ['retries', 3],
      'enable.idempotence': ['idempotent', 0],
      'transaction.timeout.ms': ['timeout', 5_000],
    },
    consumer: {
      ...common,
      'session.timeout.ms': ['sessionTimeout', 60_000],
      'heartbeat.interval.ms': ['heartbeatInterval', 3_000],
      'rebalance.timeout.ms': ['rebalanceTimeout', 102_000],
      'fetch.max.wait.ms': ['maxWaitTime', 5_000],
    },
  },
  since: { 'request.timeout.ms': '1.23' },
  oldest: '1.23',
  hasWeakAcks: true,
  hasEndlessIdempotentRetries: true,
  ignoresNewPartitions: true,
  recovery: {
    furtherWaits: 1,
    // A fetch that fails for good destroys the stream, so that a service usually starts anew.
    canLoseMembership: true,
    isSessionBelowRequest: true,
    avoidFirstBroker:
      'Put an address first in bootstrapBrokers that leads only to healthy brokers, such as a load balancer with health checks.',
  },
  commentSign: '//',
  spell: (name, value) => `${name}: ${value}`,
  remedies: {
    'await-send': 'await producer.send() before message.commit(), and check that autocommit is false',
    'rewind-after-failed-send':
      'repeat await producer.send() until it succeeds, before you take the next message from the stream',
    'commit-after-handling':
      'call message.commit() after the work, and check that autocommit is false, because it commits records when they are fetched',
    'retry-send':
      'check that retries times retryDelay outlasts a failover (the default is 3 retries, or no limit with idempotent: true)',
    'survive-failed-commit': 'catch the error of message.commit(), and continue',
    'acks-all': 'set acks: ProduceAcks.ALL',
    'keep-order': 'await each send(), and check that the producer has idempotent: true',
    'read-committed': 'set isolationLevel: FetchIsolationLevels.READ_COMMITTED',
    'start-at-earliest':
      "check that consume() has mode: 'committed' and fallbackMode: 'earliest', because by default it ignores committed offsets",
    'close-on-shutdown': 'await stream.close() and consumer.close() in a handler for SIGTERM',
    'slow-handler': 'do not block the event loop, which sends the heartbeats',
    'watch-partitions':
      'a consumer gets new partitions only in a rebalance, so compare metadata() at intervals, and restart the consumer when the topic has grown',
    'restart-consumer': 'a failed fetch destroys the stream, so catch its error, and call consume() again',
    'skip-invalid':
      'parse records in your handler, because by default an error of a deserializer destroys the stream',
  },
};
