import { formatPythonValue, type Library } from './library.ts';

export const aiokafka: Library = {
  title: 'aiokafka',
  software: /^aiokafka$/,
  clientId: /^aiokafka-(?:producer-\d+|(\d.*))$/,
  settings: {
    producer: {
      'request.timeout.ms': ['request_timeout_ms', 40_000],
      'enable.idempotence': ['enable_idempotence', 0],
      'transaction.timeout.ms': ['transaction_timeout_ms', 60_000],
    },
    consumer: {
      'request.timeout.ms': ['request_timeout_ms', 40_000],
      'session.timeout.ms': ['session_timeout_ms', 10_000],
      'heartbeat.interval.ms': ['heartbeat_interval_ms', 3_000],
      'fetch.max.wait.ms': ['fetch_max_wait_ms', 500],
    },
  },
  produceTimeoutKey: 'request.timeout.ms',
  hasWeakAcks: true,
  // It repeats a JoinGroup that has timed out with the same member id, so its session may be the longer one.
  recovery: {
    furtherWaits: 3,
    canLoseMembership: true,
    canTimeOutJoin: true,
    // Even with idempotence: send() waits no longer for a full batch, and a batch no longer for a leader.
    expiresRecords: true,
  },
  formatValue: formatPythonValue,
  remedies: {
    'await-send': 'use await send_and_wait(), because await send() only queues the record',
    'rewind-after-failed-send':
      'call seek() with the offset of the input if await send_and_wait() raises an error',
    'commit-after-handling': 'call commit() after the work',
    'no-auto-commit': 'check that enable_auto_commit is False, because it commits in the background',
    'retry-send': 'check that enable_idempotence is True, or else a send fails after request_timeout_ms',
    'survive-failed-commit': 'catch CommitFailedError around commit(), and continue',
    'acks-all': 'set acks="all"',
    'keep-order': 'check that enable_idempotence is True (the default is False)',
    'read-committed': 'set isolation_level="read_committed"',
    'start-at-earliest': 'check that auto_offset_reset is "earliest"',
    'close-on-shutdown': 'await producer.stop() and consumer.stop() after SIGTERM',
    'commit-on-revoke': 'commit in ConsumerRebalanceListener.on_partitions_revoked()',
    'slow-handler':
      'do not block the event loop, which sends the heartbeats, and fetch again within max_poll_interval_ms',
    'restart-consumer': 'await the task that consumes, so that its exception ends the process',
    'skip-invalid': 'parse records in your handler, and not in value_deserializer',
    'refresh-metadata': 'lower metadata_max_age_ms',
  },
};
