import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'lone-leader-is-lost',
  shows:
    'Blocks the followers until they leave the ISR, kills the leader, and makes a follower the leader, as you would have to if its disk were gone. With min.insync.replicas=1, acknowledged records are lost.',
  suites: [],
  topic: { partitions: 1, config: { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'true' } },
  workload: { consumer: false },
  forcesOutage: true,
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { followersOf: 0 }, to: { leaderOf: 0 }, service: 'replication' },
    },
    // Followers leave the ISR after up to 1.5 times replica.lag.time.max.ms, which is 45 s by default.
    { do: 'await-writable', atMostMs: 55_000 },
    { do: 'inject', fault: 'kill', target: { leaderOf: 0 } },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 120_000 },
  ],
  expectations: intact,
});
