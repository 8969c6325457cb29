import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'one-way-partition',
  shows:
    'Blocks connections from the leader of partition 0 to the other brokers, but not in the other direction. The broker keeps leading its own partitions, and drops out of the ISR of the partitions that it follows.',
  // A follower leaves the ISR up to 1.5 times this value after its last fetch. With the default, that is
  // 45 s.
  settings: { broker: { 'replica.lag.time.max.ms': '5000' } },
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { leaderOf: 0 }, to: { followersOf: 0 }, service: 'replication' },
    },
    { do: 'await-writable', atMostMs: 30_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'partitions that the broker follows wait for it', measure: 'produce.longestMs', atLeast: 4_000 },
    // 7.5 s until the ISR shrinks, and 2 s for metadata updates and a busy machine.
    { name: 'writes recover when the broker has left the ISR', measure: 'produce.longestMs', atMost: 10_000 },
    { name: 'no write is rejected', measure: 'produce.fail', equals: 0 },
    { name: 'the broker leaves the ISR', measure: 'replication.isrShrinks', atLeast: 1 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 45_000 },
    ...intact,
  ],
});
