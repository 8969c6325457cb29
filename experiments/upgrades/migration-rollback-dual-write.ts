import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-rollback-dual-write',
  shows:
    'Rolls a migration back to ZooKeeper after the dual-write phase. Checks that the cluster is back to normal, then completes the migration.',
  rollbackAfter: 'dual-write',
  maxOutageMs: 5_000,
});
