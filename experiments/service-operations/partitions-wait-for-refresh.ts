import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'partitions-wait-for-refresh',
  shows:
    'Adds partitions to the topics of your service, and waits until it reads them without a restart. With most libraries, that takes five minutes.',
  suites: ['service-operations'],
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'add-partitions' },
    // The slowest default is that of sarama: two intervals of ten minutes.
    { do: 'await-partitions', atMostMs: 1_260_000, mayRestart: false },
  ],
  forcesOutage: true,
});
