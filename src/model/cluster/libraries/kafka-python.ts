/** kafka-python 3.0 and 2.3. */
import { formatPythonValue, type Library } from './library.ts';

const common = {
  'request.timeout.ms': ['request_timeout_ms', 30_000],
  'metadata.max.age.ms': ['metadata_max_age_ms', 300_000],
} as const;
const producer = {
  ...common,
  'delivery.timeout.ms': ['delivery_timeout_ms', 120_000],
  'transaction.timeout.ms': ['transaction_timeout_ms', 60_000],
} as const;
const consumer = {
  ...common,
  'session.timeout.ms': ['session_timeout_ms', 45_000],
  'heartbeat.interval.ms': ['heartbeat_interval_ms', 3_000],
  'max.poll.interval.ms': ['max_poll_interval_ms', 300_000],
  'fetch.max.wait.ms': ['fetch_max_wait_ms', 500],
} as const;

/** A new connection to a silent broker waits for 10 s or more, which no option changes. */
const companions = { producer: { 'metadata.max.age.ms': 5_000 }, consumer: { 'metadata.max.age.ms': 5_000 } };

export const kafkaPython: Library = {
  title: 'kafka-python',
  software: /^kafka-python$/,
  clientId: /^kafka-python-(?:producer-\d+|(\d.*))$/,
  settings: { producer, consumer },
  produceTimeoutKey: 'request.timeout.ms',
  isIdempotent: true,
  recovery: { furtherWaits: 2, companions },
  earlier: {
    versions: /^[0-2]\./,
    settings: {
      producer,
      consumer: {
        ...consumer,
        'request.timeout.ms': ['request_timeout_ms', 305_000],
        'session.timeout.ms': ['session_timeout_ms', 10_000],
      },
    },
    isIdempotent: false,
    recovery: { furtherWaits: 1, canLoseMembership: true, isSessionBelowRequest: true, companions },
  },
  formatValue: formatPythonValue,
  remedies: {
    'await-send':
      'call get() on the result of each send(), because flush() does not raise the errors of sends',
    'commit-after-handling': 'call commit() after the work, and check that enable_auto_commit is False',
    'retry-send':
      'check that retries and delivery_timeout_ms outlast a failover (early versions do not retry by default)',
    'survive-failed-commit': 'catch KafkaError around commit(), and poll again',
    'acks-all': 'set acks="all"',
    'keep-order': 'check that enable_idempotence is True (the default since version 3)',
    'read-committed': 'set isolation_level="read_committed"',
    'start-at-earliest': 'check that auto_offset_reset is "earliest"',
    'close-on-shutdown':
      'end the loop in a handler for SIGTERM, and then call producer.flush() and consumer.close()',
    'commit-on-revoke': 'commit in ConsumerRebalanceListener.on_partitions_revoked()',
    'slow-handler': 'lower max_poll_records, or raise max_poll_interval_ms',
    'skip-invalid': 'parse records in your loop, and not in value_deserializer',
    'refresh-metadata': 'lower metadata_max_age_ms',
  },
};
