import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-all-down',
  shows:
    'Kills all ZooKeeper servers and restarts them after 25 s, which is longer than the session timeout. Admin requests wait, but writes and reads continue, and no session expires.',
  modes: ['zk'],
  // A request for a new topic blocks a request handler of the controller while it waits for ZooKeeper. With
  // the default of eight handlers, this broker would soon answer no client (zk-majority-down-administered).
  settings: { broker: { 'num.io.threads': '32' } },
  workload: { administer: { intervalMs: 2_000 } },
  method: [
    { do: 'inject', fault: 'kill', target: { allOf: 'zookeeper' } },
    // A session lasts 18 s, rounded up to ZooKeeper's next tick: 20 s.
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'admin requests are blocked', measure: 'admin.longestMs', atLeast: 24_000 },
    // 10 s for the start and the election of the ensemble, 7 s until brokers reconnect, and 5 s for an admin
    // request that fails meanwhile.
    { name: 'admin requests continue when the ensemble is back', measure: 'admin.longestMs', atMost: 50_000 },
    // Several JVMs that start at once can block two CPUs for more than 1 s.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
