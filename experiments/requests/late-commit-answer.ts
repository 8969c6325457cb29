import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'late-commit-answer',
  shows:
    "Delays the response to an offset commit until the consumer's session has expired, ten times for each client library.",
  suites: ['requests'],
  workload: {
    applications: ['platformatic', 'java'].map((client) => ({ client, intervalMs: 250 })),
    clientSettings: {
      'consumer.auto.commit.interval.ms': '1000',
      'consumer.session.timeout.ms': '6000',
      'consumer.heartbeat.interval.ms': '1000',
    },
  },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'OffsetCommit', do: 'delay-answer', delayMs: 8_000, client: 'each-library', times: 1 },
        },
        { do: 'heal' },
        { do: 'wait', durationMs: 4_000 },
      ],
    },
  ],
  expectations: [
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    ...intact,
  ],
});
