import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'follower-slow',
  shows:
    'Delays the fetch responses to one follower of partition 0 by 8 s. Writes with acks=all wait until this follower leaves the ISR, then continue with two replicas.',
  // A follower leaves the ISR up to 1.5 times this value after it last caught up. With the default, that is
  // 45 s.
  settings: { broker: { 'replica.lag.time.max.ms': '5000' } },
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: { followerOf: 0 }, to: { leaderOf: 0 }, service: 'replication' },
      with: { latencyMs: 8_000 },
    },
    { do: 'await-writable', atMostMs: 30_000 },
    { do: 'heal' },
  ],
  expectations: [
    // A follower counts as caught up if it reaches the log end of its previous fetch. With a delay of 8 s it
    // is out of sync at its second fetch. A follower that fetches slowly but steadily stays in the ISR.
    { name: 'writes wait for the slow follower', measure: 'produce.longestMs', atLeast: 2_000 },
    // 7.5 s until the ISR shrinks, and 2 s for metadata updates and a busy machine.
    {
      name: 'writes recover when the slow follower has left the ISR',
      measure: 'produce.longestMs',
      atMost: 10_000,
    },
    { name: 'no write is rejected', measure: 'produce.fail', equals: 0 },
    { name: 'the slow follower leaves the ISR', measure: 'replication.isrShrinks', atLeast: 1 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 20_000 },
    ...intact,
  ],
});
