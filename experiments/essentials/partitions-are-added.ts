import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'partitions-are-added',
  shows:
    'Adds partitions to the topics of your service, and writes inputs to them at once. The service has to read them, beginning with their first record.',
  // The next experiment would need a fresh service, because partitions cannot be removed.
  priority: -10,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'add-partitions' },
    { do: 'await-partitions', atMostMs: 15_000 },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  recoveryMs: 1_000,
  forcesOutage: true,
});
