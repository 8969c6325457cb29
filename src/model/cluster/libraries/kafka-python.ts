import { formatPythonValue, type Library, type Recovery } from './library.ts';

const common = {
  'request.timeout.ms': ['request_timeout_ms', 30_000],
  'metadata.max.age.ms': ['metadata_max_age_ms', 300_000],
} as const;
const producer = {
  ...common,
  'delivery.timeout.ms': ['delivery_timeout_ms', 120_000],
  'transaction.timeout.ms': ['transaction_timeout_ms', 60_000],
  'enable.idempotence': ['enable_idempotence', 0],
} as const;
const consumer = {
  ...common,
  'session.timeout.ms': ['session_timeout_ms', 45_000],
  'heartbeat.interval.ms': ['heartbeat_interval_ms', 3_000],
  'max.poll.interval.ms': ['max_poll_interval_ms', 300_000],
  'fetch.max.wait.ms': ['fetch_max_wait_ms', 500],
} as const;

const consumerOfVersion2 = {
  ...consumer,
  'request.timeout.ms': ['request_timeout_ms', 305_000],
  'session.timeout.ms': ['session_timeout_ms', 10_000],
} as const;

/** A new connection to a silent broker waits for 10 s or more, which no option changes. */
const companions = { producer: { 'metadata.max.age.ms': 5_000 }, consumer: { 'metadata.max.age.ms': 5_000 } };

const recoveryOfVersion2: Recovery = {
  furtherWaits: 1,
  canLoseMembership: true,
  isSessionBelowRequest: true,
  canTimeOutJoin: true,
  companions,
};

export const kafkaPython: Library = {
  title: 'kafka-python',
  software: /^kafka-python$/,
  clientId: /^kafka-python-(?:producer-\d+|(\d.*))$/,
  settings: { producer, consumer },
  produceTimeoutKey: 'request.timeout.ms',
  isIdempotent: true,
  recovery: { furtherWaits: 2, companions },
  since: { 'delivery.timeout.ms': '2.2', 'transaction.timeout.ms': '2.2', 'enable.idempotence': '2.2' },
  oldest: '2.0',
  earlier: [
    {
      before: '2.2',
      settings: {
        producer: { ...producer, retries: ['retries', 0], 'retry.backoff.max.ms': ['retry_backoff_ms', 100] },
        consumer: consumerOfVersion2,
      },
      isIdempotent: false,
      hasWeakAcks: true,
      recovery: { ...recoveryOfVersion2, expiresRecords: true },
    },
    {
      before: '3',
      settings: { producer, consumer: consumerOfVersion2 },
      isIdempotent: false,
      hasWeakAcks: true,
      recovery: recoveryOfVersion2,
    },
  ],
  ofUnknownVersion: {
    // With the longest defaults, the advice sets each timeout that is too long in any version.
    settings: {
      producer,
      consumer: { ...consumerOfVersion2, 'session.timeout.ms': consumer['session.timeout.ms'] },
    },
    isIdempotent: false,
    hasWeakAcks: true,
    hasUnknownRetries: true,
    recovery: { ...recoveryOfVersion2, furtherWaits: 2, expiresRecords: true },
  },
  formatValue: formatPythonValue,
  remedies: {
    'await-send':
      'call get() on the result of each send(), because flush() does not raise the errors of sends',
    'rewind-after-failed-send':
      'call seek() with the offset of the input if get() on the result of its send() raises an error',
    'commit-after-handling': 'call commit() after the work',
    'no-auto-commit': 'check that enable_auto_commit is False',
    'retry-send':
      'check that retries outlast a failover (the default is 0 before version 2.2, and since then delivery_timeout_ms limits them)',
    'survive-failed-commit': 'catch KafkaError around commit(), and poll again',
    'acks-all': 'set acks="all"',
    'keep-order':
      'check that enable_idempotence is True (the default since version 3), or before version 2.2 that max_in_flight_requests_per_connection is 1',
    'read-committed': 'set isolation_level="read_committed", which requires version 2.2',
    'start-at-earliest': 'check that auto_offset_reset is "earliest"',
    'close-on-shutdown':
      'end the loop in a handler for SIGTERM, and then call producer.flush() and consumer.close()',
    'commit-on-revoke': 'commit in ConsumerRebalanceListener.on_partitions_revoked()',
    'slow-handler': 'lower max_poll_records, or raise max_poll_interval_ms',
    'skip-invalid': 'parse records in your handler, and not in value_deserializer',
    'refresh-metadata': 'lower metadata_max_age_ms',
  },
};
