import { defineExperiment, intact, recoversAfterHealing, untilClientsResume } from 'kafka-chaos';

export default defineExperiment({
  name: 'not-enough-replicas',
  shows:
    'Shuts down all followers of partition 0 for 20 s. While the ISR is below min.insync.replicas, writes with acks=all fail with NOT_ENOUGH_REPLICAS.',
  suites: ['core', 'essentials', 'extended', 'clients'],
  method: [
    { do: 'inject', fault: 'stop', target: { followersOf: 0 } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
    untilClientsResume,
  ],
  forcesOutage: true,
  expectations: [
    // With min.insync.replicas=1, the leader accepts writes on its own.
    {
      name: 'writes are rejected with NOT_ENOUGH_REPLICAS',
      measure: 'errors.NOT_ENOUGH_REPLICAS',
      atLeast: 50,
      onlyWithDefaults: true,
    },
    {
      name: 'writes are unavailable until the followers restart',
      measure: 'produce.longestMs',
      atLeast: 20_000,
      onlyWithDefaults: true,
    },
    recoversAfterHealing,
    ...intact,
  ],
});
