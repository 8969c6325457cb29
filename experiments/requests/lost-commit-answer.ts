import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'lost-commit-answer',
  shows: 'Drops the response to an offset commit, ten times for each client library.',
  suites: ['requests'],
  workload: {
    applications: ['platformatic', 'java'].map((client) => ({ client, intervalMs: 250 })),
    clientSettings: { 'consumer.auto.commit.interval.ms': '1000' },
  },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'OffsetCommit', do: 'lose-answer', client: 'each-library', times: 1 },
        },
        { do: 'heal' },
        { do: 'wait', durationMs: 1_500 },
      ],
    },
  ],
  expectations: [
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    ...intact,
  ],
});
