import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'two-of-five-controllers-down',
  shows:
    'Kills two of five controllers, including the active one. The other three elect a new controller, and admin requests wait only for this election.',
  modes: ['kraft'],
  sizes: { controllers: 5 },
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'standby-controller' },
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // The other controllers detect the dead one after controller.quorum.fetch.timeout.ms (2 s), less up to
    // 0.5 s for a fetch in flight.
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 10_000 },
    { name: 'a new controller is elected', measure: 'controllers.changes', atLeast: 1 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
