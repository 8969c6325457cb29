/** segmentio/kafka-go 0.4. Its Writer sends neither a software name nor a client id. */
import { formatGoValue, type Library } from './library.ts';

/**
 * A fetch asks the broker to respond 1 s before MaxWait is over, or after three quarters of a MaxWait of
 * up to 1 s. So a wait below 750 ms fits two values, and the more common one is taken.
 */
function inferMaxWait(fetchWaitMs: number): number {
  const roundUp = (ms: number): number => Math.ceil(ms / 50) * 50;
  const longMs = roundUp(fetchWaitMs + 1_000);
  return fetchWaitMs > 750 || longMs === 1_500 ? longMs : roundUp(fetchWaitMs / 0.75);
}

export const kafkaGo: Library = {
  title: 'kafka-go',
  clientId: /\(github\.com\/segmentio\/kafka-go\)$/,
  settings: {
    producer: {
      'request.timeout.ms': ['Writer.WriteTimeout', 10_000],
      retries: ['Writer.MaxAttempts', 10],
      'retry.backoff.max.ms': ['Writer.WriteBackoffMax', 1_000],
    },
    consumer: {
      'request.timeout.ms': ['ReaderConfig.MaxWait', 10_000],
      'retry.backoff.max.ms': ['ReaderConfig.ReadBackoffMax', 1_000],
      'session.timeout.ms': ['ReaderConfig.SessionTimeout', 30_000],
      'heartbeat.interval.ms': ['ReaderConfig.HeartbeatInterval', 3_000],
      'rebalance.timeout.ms': ['ReaderConfig.RebalanceTimeout', 30_000],
    },
  },
  // Writer.WriteBackoffMax.
  since: { 'retry.backoff.max.ms': '0.4.36' },
  oldest: '0.4.36',
  hasWeakAcks: true,
  sendsOneAtATime: true,
  inferFetchTimeout: inferMaxWait,
  ignoresNewPartitions: true,
  recovery: {
    furtherWaits: 1,
    // It forgets its member id when it cannot reach the coordinator.
    canLoseMembership: true,
    avoidFirstBroker:
      'Give ReaderConfig.Dialer a DialFunc that fails unless the broker answers Conn.ApiVersions() within 2 s, so that the reader tries the next broker.',
  },
  commentSign: '//',
  formatValue: formatGoValue,
  remedies: {
    'await-send':
      'use FetchMessage(), call CommitMessages() only after WriteMessages() has succeeded, and check that Writer.Async is false',
    'rewind-after-failed-send':
      'repeat WriteMessages() until it succeeds, before the next FetchMessage(), and check that Writer.Async is false',
    'commit-after-handling':
      'use FetchMessage(), and CommitMessages() after the work, because ReadMessage() commits first',
    'retry-send':
      'repeat WriteMessages() until it succeeds, because the default Writer.MaxAttempts lasts only about 7 s',
    'survive-failed-commit':
      'use FetchMessage() and CommitMessages(), because ReadMessage() drops the record if its commit fails',
    'acks-all': 'set Writer.RequiredAcks=kafka.RequireAll',
    'keep-order': 'check that Writer.Balancer uses the key, as kafka.Hash does (the default is round-robin)',
    'start-at-earliest': 'check that ReaderConfig.StartOffset is kafka.FirstOffset',
    'close-on-shutdown': 'call Close() on the Writer and on the Reader after SIGTERM',
    'commit-on-revoke': 'a Reader has no callback for revoked partitions, so commit more often',
    'watch-partitions': 'set ReaderConfig.WatchPartitionChanges=true, which is off by default',
    'restart-consumer':
      'call FetchMessage() again after an error, unless it is io.EOF or the context is done',
  },
};
