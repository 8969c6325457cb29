import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-gc-6s',
  shows:
    'Pauses the controller for 1, 3 and 9 s, with a session timeout of 6 s. Only the 9 s pause causes another broker to become the controller.',
  modes: ['zk'],
  settings: { broker: { 'zookeeper.session.timeout.ms': '6000' } },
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
    // The last ping is up to 2 s old, and ZooKeeper checks sessions every 2 s. A session of 6 s survives 4 s
    // without pings, but not 8 s.
    { name: 'only one pause causes a controller change', measure: 'controllers.changes', equals: 1 },
    // The first two pauses, and 3 s of stable writes after each, come before the third pause.
    {
      name: 'only the longest pause causes a controller change',
      measure: 'controllers.electedMs',
      atLeast: 14_000,
    },
    // Until the session has ended.
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 4_000 },
    { name: 'the outage is not much longer than the pause', measure: 'produce.longestMs', atMost: 20_000 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 60_000 },
    ...intact,
  ],
});
