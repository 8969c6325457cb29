/** franz-go 1.22. The names are options of kgo.NewClient(). */
import { formatGoValue, type Library } from './library.ts';

const common = {
  // It is added to the time that a request allows the broker.
  'request.timeout.ms': ['RequestTimeoutOverhead', 10_000],
  'socket.connection.setup.timeout.ms': ['DialTimeout', 10_000],
  'metadata.min.age.ms': ['MetadataMinAge', 5_000],
} as const;

export const franzGo: Library = {
  title: 'franz-go',
  software: /^kgo$/,
  clientId: /^kgo$/,
  settings: {
    producer: {
      ...common,
      'produce.timeout.ms': ['ProduceRequestTimeout', 10_000],
      'transaction.timeout.ms': ['TransactionTimeout', 40_000],
    },
    consumer: {
      ...common,
      'session.timeout.ms': ['SessionTimeout', 45_000],
      'heartbeat.interval.ms': ['HeartbeatInterval', 3_000],
      'rebalance.timeout.ms': ['RebalanceTimeout', 60_000],
      'fetch.max.wait.ms': ['FetchMaxWait', 5_000],
    },
  },
  since: { 'socket.connection.setup.timeout.ms': '1.9' },
  oldest: '1.9',
  produceTimeoutKey: 'produce.timeout.ms',
  isIdempotent: true,
  recovery: {
    furtherWaits: 3,
    companions: {
      producer: { 'produce.timeout.ms': 3_000, 'metadata.min.age.ms': 1_000 },
      consumer: { 'metadata.min.age.ms': 1_000 },
    },
  },
  commentSign: '//',
  formatValue: formatGoValue,
  spell: (name, value) => `kgo.${name}(${value})`,
  remedies: {
    'await-send': 'use ProduceSync(), and check FirstErr() before the next poll or commit',
    'rewind-after-failed-send':
      'repeat ProduceSync() until FirstErr() is nil, or rewind with SetOffsets() before the next poll',
    'commit-after-handling':
      'finish all records before the next poll, or use kgo.AutoCommitMarks() with MarkCommitRecords()',
    'retry-send':
      'check that kgo.RecordRetries(), kgo.RecordDeliveryTimeout() and the context of the send outlast a failover',
    'survive-failed-commit': 'log the error of CommitRecords(), and poll again',
    'acks-all': 'set kgo.RequiredAcks(kgo.AllISRAcks())',
    'keep-order': 'check that kgo.DisableIdempotentWrite() is not set',
    'read-committed': 'set kgo.FetchIsolationLevel(kgo.ReadCommitted())',
    'start-at-earliest':
      'check that kgo.ConsumeStartOffset() and kgo.ConsumeResetOffset() do not use AtEnd()',
    // These must work together: Close() hangs while a poll blocks rebalances, and CommitUncommittedOffsets()
    // also commits records that are not marked.
    'close-on-shutdown':
      'finish the polled records, call Flush() and CommitUncommittedOffsets() with a context that is not cancelled, and then CloseAllowingRebalance()',
    'commit-on-revoke':
      'use kgo.BlockRebalanceOnPoll(), call AllowRebalance() after each poll once its records are committed, and replace Close() with CloseAllowingRebalance()',
    'slow-handler': 'take fewer records with PollRecords(), or raise kgo.RebalanceTimeout()',
    'restart-consumer': 'log the errors of a poll, and poll again unless IsClientClosed() is true',
    'refresh-metadata': 'lower kgo.MetadataMaxAge()',
  },
};
