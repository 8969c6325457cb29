import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'retries-duplicate',
  shows:
    'Resets the client connections to a leader after it has written the records but before it responds. A producer without idempotence retries, and kafka-chaos must detect the duplicates.',
  suites: ['controls'],
  // A shorter interval would overload two CPUs, because the probe runs too.
  workload: { applications: [{ client: 'kafkajs', intervalMs: 50, idempotent: false }] },
  method: [
    {
      do: 'repeat',
      times: 5,
      steps: [
        { do: 'inject', fault: 'reset', target: { from: 'clients', to: { leaderOf: 0 } } },
        { do: 'wait', durationMs: 500 },
        { do: 'heal' },
        { do: 'await-writable', atMostMs: 30_000 },
      ],
    },
  ],
  expectations: [
    { name: 'retries create duplicates', measure: 'safety.duplicates', atLeast: 1 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
  ],
});
