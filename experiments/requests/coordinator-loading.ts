import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'coordinator-loading',
  shows:
    'Returns COORDINATOR_LOAD_IN_PROGRESS to the requests of consumer groups for 10 s. This is repeated ten times.',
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
            // A coordinator that is loading does not return this error for Heartbeat and SyncGroup.
            api: ['ConsumerGroupHeartbeat', 'ShareGroupHeartbeat', 'OffsetCommit', 'JoinGroup'],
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
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    ...intact,
  ],
});
