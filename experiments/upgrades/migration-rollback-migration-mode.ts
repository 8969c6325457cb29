import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-rollback-migration-mode',
  shows:
    'Rolls a migration back to ZooKeeper after the brokers have restarted in migration mode. Checks that the cluster is back to normal, then completes the migration.',
  rollbackAfter: 'migration-mode',
  maxOutageMs: 5_000,
});
