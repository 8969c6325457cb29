import { defineExperiment, intact } from 'kafka-chaos';

const libraries = ['kafkajs', 'platformatic', 'java'] as const;

export default defineExperiment({
  name: 'lost-answer-idempotent',
  shows:
    'Drops the response to a produce request, ten times for each client library. With idempotence, the broker recognizes the retry, but kafkajs 2.2.4 loses one record and writes another twice.',
  suites: ['requests'],
  workload: {
    applications: libraries.map((client) => ({ client, idempotent: true, reads: false, intervalMs: 250 })),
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
    ...(['platformatic', 'java'] as const).flatMap((client) => [
      {
        name: `${client} writes no duplicates`,
        measure: `clients.${client}.safety.duplicates` as const,
        equals: 0,
      },
      { name: `${client} loses no records`, measure: `clients.${client}.safety.lost` as const, equals: 0 },
    ]),
    { name: 'kafkajs loses records', measure: 'clients.kafkajs.safety.lost', atLeast: 1 },
    ...intact.filter(({ measure }) => measure !== 'safety.lost'),
  ],
});
