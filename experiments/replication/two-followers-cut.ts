import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'two-followers-cut',
  shows:
    'Blocks the fetch requests of both followers of partition 0. Shows when writes fail with NOT_ENOUGH_REPLICAS, and checks that no failed write is in the log.',
  // A follower leaves the ISR up to 1.5 times this value after its last fetch. With the default, that is
  // 45 s.
  settings: { broker: { 'replica.lag.time.max.ms': '10000' } },
  method: [
    // The leader can still reach the followers. With ZooKeeper one of them is the controller, and the leader
    // must report ISR changes to it.
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { followersOf: 0 }, to: { leaderOf: 0 }, service: 'replication' },
    },
    // The ISR shrinks after up to 15 s.
    { do: 'wait', durationMs: 30_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    {
      name: 'writes are rejected with NOT_ENOUGH_REPLICAS',
      measure: 'errors.NOT_ENOUGH_REPLICAS',
      atLeast: 20,
    },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 20_000 },
    { name: 'writes recover after the cut', measure: 'produce.longestMs', atMost: 45_000 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 60_000 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no rejected record is in the log', measure: 'safety.phantom', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
  ],
});
