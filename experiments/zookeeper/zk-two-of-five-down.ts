import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-two-of-five-down',
  shows:
    'Kills two of five ZooKeeper servers, including the leader. The other three elect a new leader, and admin requests wait only for this election.',
  modes: ['zk'],
  sizes: { zookeepers: 5 },
  // Only once a second, because each request for a new topic that waits for ZooKeeper blocks one of the eight
  // request handlers of the controller.
  workload: { administer: { intervalMs: 1_000 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'zookeeper-follower' },
    { do: 'inject', fault: 'kill', target: 'zookeeper-leader' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'the other servers elect a new leader', measure: 'processes.leftEnsemble', atLeast: 2 },
    // An election takes 1 to 2 s, and brokers reconnect within another 2 s. A session lasts 18 s.
    { name: 'admin requests wait only for an election', measure: 'admin.longestMs', atMost: 12_000 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 40 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
