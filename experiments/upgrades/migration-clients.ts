import { migration } from 'kafka-chaos';

const withClients = migration({
  name: 'migration-clients',
  shows:
    "Migrates to KRaft while the Java clients of Kafka 3.9 and 4, kafkajs and @platformatic/kafka write records. Shows how long each client's writes are delayed.",
  workload: {
    applications: [
      { client: 'java' },
      { client: 'java4' },
      { client: 'kafkajs' },
      { client: 'platformatic' },
    ],
  },
  maxOutageMs: 5_000,
});

export default {
  ...withClients,
  // kafkajs can lose records in a migration (docs/findings/data-loss.md), so only the other clients must lose
  // none.
  expectations: [
    ...withClients.expectations.filter(({ measure }) => measure !== 'safety.lost'),
    {
      name: 'the Java client of the old Kafka version loses no records',
      measure: 'clients.java.safety.lost',
      equals: 0,
    },
    {
      name: 'the Java client of the new Kafka version loses no records',
      measure: 'clients.java4.safety.lost',
      equals: 0,
    },
    { name: 'platformatic loses no records', measure: 'clients.platformatic.safety.lost', equals: 0 },
  ],
};
