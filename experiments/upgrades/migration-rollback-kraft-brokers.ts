import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-rollback-kraft-brokers',
  shows:
    'Rolls a migration back to ZooKeeper after the brokers have restarted in KRaft mode. Checks that the cluster is back to normal, then completes the migration.',
  rollbackAfter: 'kraft-brokers',
  maxOutageMs: 5_000,
});
