import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-rollback-controllers',
  shows:
    'Rolls a migration back to ZooKeeper after the KRaft controllers have started. Checks that the cluster is back to normal, then completes the migration.',
  rollbackAfter: 'controllers',
  maxOutageMs: 5_000,
});
