import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-one-of-five-down',
  shows: 'Kills one of five ZooKeeper servers, a follower. Admin requests, writes and reads continue.',
  modes: ['zk'],
  sizes: { zookeepers: 5 },
  // With five servers, more new topics per second saturate two CPUs even after the warm-up.
  workload: { intervalMs: 100, administer: { intervalMs: 500 } },
  warmUpAtLeastMs: 15_000,
  method: [
    { do: 'inject', fault: 'kill', target: 'zookeeper-follower' },
    { do: 'wait', durationMs: 6_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // A broker that was connected to the killed server connects to the next one within 2 s.
    { name: 'admin requests continue', measure: 'admin.longestMs', atMost: 3_000 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 60 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
