import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'partition-leader-from-followers',
  shows:
    'Cuts the leader of partition 0 off from its followers for 5 s, too briefly for the ISR to shrink. Writes are delayed, but none is rejected, and no leader changes.',
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { between: { leaderOf: 0 }, and: { followersOf: 0 }, service: 'replication' },
    },
    { do: 'wait', durationMs: 5_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'writes wait as long as the cut lasts', measure: 'produce.longestMs', atLeast: 5_000 },
    // Add 1 s to check the cut, 1 s for the next fetch of the followers (replica.fetch.backoff.ms), 1 s for a
    // busy machine, and 2 s of reserve.
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 10_000 },
    { name: 'no write is rejected', measure: 'produce.fail', equals: 0 },
    // replica.lag.time.max.ms is 30 s.
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
