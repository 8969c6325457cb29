import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'retry-reorders',
  shows:
    'Rejects single produce requests while later ones are in flight. Without idempotence, the retry is written behind them. An idempotent producer keeps the order.',
  suites: ['requests'],
  topic: { partitions: 1 },
  workload: { applications: [{ client: 'java', idempotent: false, reads: false }] },
  method: [
    // Several requests are in flight only if a response takes longer than the time between two records.
    {
      do: 'inject',
      fault: 'latency',
      target: { from: 'clients', to: { allOf: 'broker' } },
      with: { latencyMs: 200 },
    },
    {
      do: 'repeat',
      times: 3,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: {
            api: 'Produce',
            do: 'error',
            error: 'NOT_ENOUGH_REPLICAS',
            client: 'each-library',
            times: 1,
          },
        },
        { do: 'heal', only: 'request' },
        { do: 'wait', durationMs: 2_000 },
      ],
    },
  ],
  expectations: [
    { name: 'the Java client reorders records', measure: 'clients.java.safety.reordered', atLeast: 1 },
    ...intact,
  ],
});
