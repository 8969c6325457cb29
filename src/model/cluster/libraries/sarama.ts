/** sarama 1.62. The names are fields of its Config. */
import { compareVersions } from '../mode.ts';
import { formatGoValue, type Library } from './library.ts';

const common = {
  'request.timeout.ms': ['Net.ReadTimeout', 30_000],
  'socket.connection.setup.timeout.ms': ['Net.DialTimeout', 30_000],
  'metadata.max.age.ms': ['Metadata.RefreshFrequency', 600_000],
  'enable.api.versions': ['ApiVersionsRequest', 1],
} as const;

/** It asks a silent broker for its versions twice, and then uses the connection anyway. */
const companions = { 'enable.api.versions': 0, 'metadata.max.age.ms': 5_000 };

export const sarama: Library = {
  title: 'sarama',
  software: /^sarama$/,
  clientId: /^sarama$/,
  settings: {
    producer: {
      ...common,
      retries: ['Producer.Retry.Max', 3],
      'enable.idempotence': ['Producer.Idempotent', 0],
      'max.in.flight.requests.per.connection': ['Net.MaxOpenRequests', 5],
      'retry.backoff.max.ms': ['Producer.Retry.Backoff', 100],
      'transaction.timeout.ms': ['Producer.Transaction.Timeout', 60_000],
    },
    consumer: {
      ...common,
      'retry.backoff.max.ms': ['Consumer.Retry.Backoff', 2_000],
      'session.timeout.ms': ['Consumer.Group.Session.Timeout', 10_000],
      'heartbeat.interval.ms': ['Consumer.Group.Heartbeat.Interval', 3_000],
      'rebalance.timeout.ms': ['Consumer.Group.Rebalance.Timeout', 60_000],
      'fetch.max.wait.ms': ['Consumer.MaxWaitTime', 500],
    },
  },
  since: { 'enable.api.versions': '1.30', 'transaction.timeout.ms': '1.37' },
  oldest: '1.37',
  hasWeakAcks: true,
  // It has told a version since 1.30, but at first that of the team's own module.
  findOwnVersion: (told) => (compareVersions(told.replace(/^v/, ''), '1.30') >= 0 ? told : undefined),
  recovery: {
    furtherWaits: 1,
    canLoseMembership: true,
    // Net.ReadTimeout also ends a JoinGroup, and Consume() then returns an error.
    isSessionBelowRequest: true,
    companions: { producer: companions, consumer: companions },
  },
  commentSign: '//',
  formatValue: formatGoValue,
  remedies: {
    'await-send': 'call MarkMessage() only after SyncProducer.SendMessage() has succeeded',
    'rewind-after-failed-send':
      'repeat SyncProducer.SendMessage() until it succeeds, or return from ConsumeClaim() without marking this or any later message',
    'commit-after-handling': 'call MarkMessage() only after the work has succeeded',
    'retry-send':
      'check that Producer.Retry.Max times Producer.Retry.Backoff outlasts a failover, as with 300 and 100 ms (the default is 3 retries)',
    'survive-failed-commit': 'call Consume() again after it has returned an error',
    'acks-all': 'set Producer.RequiredAcks=sarama.WaitForAll',
    'keep-order': 'check that Net.MaxOpenRequests is 1 (the default is 5)',
    'read-committed': 'set Consumer.IsolationLevel=sarama.ReadCommitted',
    'start-at-earliest': 'check that Consumer.Offsets.Initial is sarama.OffsetOldest',
    'close-on-shutdown': 'cancel the context of Consume(), and call Close() on the group',
    'commit-on-revoke': 'call session.Commit() in Cleanup()',
    'slow-handler': 'return from ConsumeClaim() as soon as session.Context() is done',
    'restart-consumer': 'call Consume() in a loop, because it returns after a rebalance or an error',
    'refresh-metadata': 'lower Metadata.RefreshFrequency (the default is 10 minutes)',
  },
};
