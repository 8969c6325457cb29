import { migration } from 'kafka-chaos';

// Before Kafka 4, an isolated controller requests votes again and again, and each time raises the epoch of
// the quorum. ZooKeeper's controller epoch only counts elected controllers (KAFKA-20488).
export default migration({
  name: 'migration-rollback-after-elections',
  shows:
    'Rolls a migration back after many elections in the KRaft quorum. Checks that partitions still get leaders (KAFKA-20488).',
  rollbackAfter: 'kraft-brokers',
  meanwhileFirst: {
    'migration-mode': [
      { do: 'inject', fault: 'pause', target: { any: 2, of: 'controller' } },
      { do: 'wait', durationMs: 20_000 },
      { do: 'heal' },
    ],
  },
  maxOutageMs: 5_000,
});
