import { defineExperiment, intact } from 'kafka-chaos';

const libraries = ['kafkajs', 'platformatic', 'java'] as const;

export default defineExperiment({
  name: 'lost-answer',
  shows:
    'Drops the response to a produce request, ten times for each client library. Without idempotence, each retry writes a duplicate.',
  suites: ['extended', 'requests'],
  workload: {
    applications: libraries.map((client) => ({ client, idempotent: false, reads: false, intervalMs: 250 })),
  },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'Produce', do: 'lose-answer', client: 'each-library', times: 1 },
        },
        { do: 'heal' },
        { do: 'wait', durationMs: 1_500 },
      ],
    },
  ],
  expectations: [
    ...libraries.map((client) => ({
      name: `${client} writes a duplicate each time`,
      measure: `clients.${client}.safety.duplicates` as const,
      atLeast: 10,
    })),
    ...intact,
  ],
});
