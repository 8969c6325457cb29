import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-then-upgrade',
  shows:
    'Migrates a cluster from ZooKeeper on Kafka 3.9 to KRaft, then upgrades it to Kafka 4.3. Checks that writes are never unavailable for more than 5 s.',
  thenUpgradeTo: '4.3.1',
  maxOutageMs: 5_000,
});
