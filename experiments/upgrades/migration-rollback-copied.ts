import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-rollback-copied',
  shows:
    'Rolls a migration back to ZooKeeper after the metadata has been copied to KRaft. Checks that the cluster is back to normal, then completes the migration.',
  rollbackAfter: 'copied',
  maxOutageMs: 5_000,
});
