import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-gc-18s',
  shows:
    'Pauses the controller for 1, 3 and 9 s, with a session timeout of 18 s. The controller does not change.',
  modes: ['zk'],
  settings: { broker: { 'zookeeper.session.timeout.ms': '18000' } },
  method: [
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 1_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 3_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 9_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // The last ping is up to 6 s old. Together with the longest pause, this is less than a session.
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 8_500 },
    { name: 'the outage is not much longer than the pause', measure: 'produce.longestMs', atMost: 12_000 },
    ...intact,
  ],
});
