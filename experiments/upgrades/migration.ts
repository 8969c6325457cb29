import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration',
  shows:
    'Migrates a cluster from ZooKeeper to KRaft without any fault. Shows whether a migration needs downtime.',
  maxOutageMs: 5_000,
});
