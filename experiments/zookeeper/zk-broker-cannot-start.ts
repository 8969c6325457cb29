import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-broker-cannot-start',
  shows:
    'Cuts the leader of partition 0 off from ZooKeeper and restarts it with an empty disk. The broker cannot start until it reaches ZooKeeper again.',
  modes: ['zk'],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { leaderOf: 0 }, to: { allOf: 'zookeeper' } },
    },
    // The broker restarts when its old session has expired, because the old registration blocks the new one
    // until then.
    { do: 'inject', fault: 'wipe', target: { leaderOf: 0 } },
    // The start fails after 18 s (zookeeper.connection.timeout.ms).
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // The last ping was up to 6 s (a third of the session) before the cut.
    {
      name: 'the session of the broker expires',
      measure: 'recovery.detectedMs',
      atLeast: 10_000,
      atMost: 22_000,
    },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 8_000 },
    { name: 'writes recover without this broker', measure: 'produce.longestMs', atMost: 26_000 },
    // At least 12 s for the old session, and 25 s for the cut. A broker that could start would be in sync
    // about 10 s after the session expires.
    { name: 'the broker does not start during the cut', measure: 'recovery.fullIsrMs', atLeast: 37_000 },
    { name: 'the broker is in sync again after the cut', measure: 'recovery.fullIsrMs', atMost: 150_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    ...intact,
  ],
});
