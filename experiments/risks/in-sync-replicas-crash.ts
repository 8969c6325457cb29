import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'in-sync-replicas-crash',
  shows:
    'Shuts down one follower, kills the other replicas, and starts the follower first. With unclean leader election, it becomes the leader, and acknowledged records are lost.',
  suites: [],
  // Two of three combined nodes are the majority of the quorum.
  modes: ['zk', 'kraft'],
  topic: { partitions: 1 },
  workload: { consumer: false },
  forcesOutage: true,
  method: [
    { do: 'inject', fault: 'stop', target: { followerOf: 0 } },
    { do: 'await-writable', atMostMs: 30_000 },
    { do: 'inject', fault: 'kill', target: { isrOf: 0 } },
    { do: 'heal', only: 'stop' },
    // Outlasts the sessions of the killed brokers.
    { do: 'await-writable', atMostMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 120_000 },
  ],
  expectations: intact,
});
