import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'follower-cut',
  shows:
    'Blocks the fetch requests of a follower of partition 0. Writes with acks=all wait until this follower leaves the ISR.',
  suites: [],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { followerOf: 0 }, to: 'others', service: 'replication' },
    },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal' },
  ],
  // The length of the outage depends on replica.lag.time.max.ms. The study replica-lag compares several
  // values.
  expectations: [
    { name: 'the follower leaves the ISR', measure: 'replication.isrShrinks', atLeast: 1 },
    { name: 'writes wait for the follower', measure: 'produce.longestMs', atLeast: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
