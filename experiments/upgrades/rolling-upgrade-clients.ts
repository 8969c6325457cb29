import { rollingUpgrade } from 'kafka-chaos';

const upgrade = rollingUpgrade({ from: '3.9.2', to: '4.3.1', mode: 'kraft', maxOutageMs: 5_000 });

export default {
  ...upgrade,
  name: 'rolling-upgrade-clients',
  shows:
    'Upgrades the cluster one node at a time while the Java clients of the old and the new Kafka version write records. Checks that these clients neither lose nor duplicate records.',
  suites: ['upgrades'],
  workload: { ...upgrade.workload, applications: [{ client: 'java' }, { client: 'java4' }] },
  expectations: [
    ...upgrade.expectations,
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
    {
      name: 'the Java client of the old Kafka version writes no duplicates',
      measure: 'clients.java.safety.duplicates',
      equals: 0,
    },
    {
      name: 'the Java client of the new Kafka version writes no duplicates',
      measure: 'clients.java4.safety.duplicates',
      equals: 0,
    },
  ],
};
