import type { Library } from './library.ts';

/** By the place that takes them. */
export const kafkajsOptions = {
  ofClient: {
    'request.timeout.ms': ['requestTimeout', 30_000],
    'socket.connection.setup.timeout.ms': ['connectionTimeout', 1_000],
  },
  ofRetries: {
    retries: ['retries', 5],
    'retry.backoff.ms': ['initialRetryTime', 300],
    'retry.backoff.max.ms': ['maxRetryTime', 30_000],
  },
  ofMetadata: { 'metadata.max.age.ms': ['metadataMaxAge', 300_000] },
  ofGroup: {
    'session.timeout.ms': ['sessionTimeout', 30_000],
    'heartbeat.interval.ms': ['heartbeatInterval', 3_000],
    'rebalance.timeout.ms': ['rebalanceTimeout', 60_000],
    'fetch.max.wait.ms': ['maxWaitTimeInMs', 5_000],
  },
  ofTransactions: { 'transaction.timeout.ms': ['transactionTimeout', 60_000] },
} as const;

const common = { ...kafkajsOptions.ofClient, ...kafkajsOptions.ofRetries, ...kafkajsOptions.ofMetadata };

export const kafkajs: Library = {
  title: 'kafkajs',
  software: /^kafkajs$/,
  clientId: /^kafkajs$/,
  settings: {
    producer: { ...common, ...kafkajsOptions.ofTransactions },
    consumer: { ...common, ...kafkajsOptions.ofGroup },
  },
  // Earlier versions do not enforce it by default.
  since: { 'request.timeout.ms': '2.0' },
  oldest: '2.0',
  requirements: [{ kafka: '4.0', atLeast: '1.15' }],
  // Each send() retries on its own, whatever maxInFlightRequests is.
  sendsOneAtATime: false,
  recovery: {
    furtherWaits: 3,
    // Its consumer keeps a dead coordinator until its retries are used up, and then restarts as a new member.
    canLoseMembership: true,
    avoidFirstBroker:
      'Begin the list "brokers" with an address that leads only to healthy brokers, such as a load balancer with health checks.',
    // After a timeout, it refreshes only metadata that has expired.
    companions: {
      producer: { 'metadata.max.age.ms': 3_000 },
      consumer: { 'metadata.max.age.ms': 3_000, retries: 1 },
    },
  },
  spell: (name, value) => `${/retr/i.test(name) ? 'retry.' : ''}${name}=${value}`,
  remedies: {
    'use-transactions': 'give each input partition its own transactionalId',
    'await-send': 'await producer.send() in eachMessage, and let its errors propagate',
    'rewind-after-failed-send':
      'let the error of await producer.send() propagate from eachMessage, so that the consumer fetches the record again',
    'commit-after-handling': 'await all work before eachMessage returns, or before you call resolveOffset()',
    'retry-send':
      'raise retry.retries of the producer (the default is 5), and let your handler throw if send() fails',
    'survive-failed-commit':
      'let an error of commitOffsets() propagate from the handler, so that the consumer retries',
    'acks-all': 'pass acks: -1 to send()',
    'keep-order': 'await each send() before the next one',
    'read-committed': 'remove readUncommitted: true',
    'start-at-earliest': 'check that subscribe() has fromBeginning: true',
    'close-on-shutdown': 'await consumer.disconnect() in a handler for SIGTERM',
    'commit-on-revoke': 'there is no callback for revoked partitions, so lower autoCommitThreshold',
    'slow-handler': 'call heartbeat() in the handler, because no heartbeats are sent while it runs',
    'restart-consumer': 'listen for consumer.events.CRASH, and exit if payload.restart is false',
    'skip-invalid': 'catch the error inside your handler, or else the same record is delivered again',
    'refresh-metadata': 'lower metadataMaxAge (the default is 5 minutes)',
  },
};
