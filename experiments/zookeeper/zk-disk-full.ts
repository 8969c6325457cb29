import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-disk-full',
  shows:
    'Fills the disk of a ZooKeeper follower. It leaves the ensemble until its disk has space again. The other two servers continue to serve the brokers.',
  modes: ['zk'],
  // Only once a second, because each request for a new topic that waits for ZooKeeper blocks one of the eight
  // request handlers of the controller.
  workload: { administer: { intervalMs: 1_000 } },
  method: [
    { do: 'inject', fault: 'disk-full', target: 'zookeeper-follower' },
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'the follower leaves the ensemble', measure: 'processes.leftEnsemble', atLeast: 1 },
    { name: 'every node is running again', measure: 'processes.down', equals: 0 },
    // A broker that was connected to this follower must reconnect, perhaps several times, because the
    // follower returns from time to time.
    { name: 'admin requests continue', measure: 'admin.longestMs', atMost: 12_000 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 40 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
