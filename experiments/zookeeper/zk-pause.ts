import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-pause',
  shows:
    'Pauses the ZooKeeper leader for 25 s. Admin requests wait until the ensemble elects a new leader. No session expires, and writes and reads continue.',
  modes: ['zk'],
  // A request for a new topic blocks a request handler of the controller while it waits for ZooKeeper. More
  // handlers keep the broker available.
  settings: { broker: { 'num.io.threads': '32' } },
  workload: { administer: { intervalMs: 1_000 } },
  // Its outages depend on which ZooKeeper server each broker happens to try next.
  variesByChance: true,
  method: [
    { do: 'inject', fault: 'pause', target: 'zookeeper-leader' },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // syncLimit is 5 ticks of 2 s. The leader's last ping was up to 1 s before the pause.
    { name: 'admin requests wait for a new ZooKeeper leader', measure: 'admin.longestMs', atLeast: 8_000 },
    // A broker that is connected to the paused server gives up after 12 s, and can try the same server again
    // for 6 s.
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 35_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
