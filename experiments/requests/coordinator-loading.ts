import { defineExperiment, intact } from '../../src/index.ts';

export default defineExperiment({
  name: 'coordinator-loading',
  shows: 'The coordinator answers the groups with COORDINATOR_LOAD_IN_PROGRESS for ten seconds, ten times.',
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
          with: {
            api: [
              'Heartbeat',
              'ConsumerGroupHeartbeat',
              'ShareGroupHeartbeat',
              'OffsetCommit',
              'JoinGroup',
              'SyncGroup',
            ],
            do: 'error',
            error: 'COORDINATOR_LOAD_IN_PROGRESS',
            client: 'each-library',
          },
        },
        { do: 'wait', durationMs: 10_000 },
        { do: 'heal' },
        { do: 'wait', durationMs: 6_000 },
      ],
    },
  ],
  expectations: [
    { name: 'no committed offset goes back', measure: 'safety.offsetRewinds', equals: 0 },
    ...intact,
  ],
});
