import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-majority-down',
  shows:
    'Kills two of three controllers for 12 s, longer than the broker session timeout. Topics cannot be created, but writes and reads continue, because no broker can be fenced.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'kill', target: { majorityOf: 'controller' } },
    // A broker session lasts 9 s, and the controllers notice its end up to an eighth later.
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'admin requests are blocked', measure: 'admin.longestMs', atLeast: 11_500 },
    // 10 s for the start of the controllers, 4 s for the election, and 10 s for client backoffs.
    { name: 'admin requests continue when the quorum is back', measure: 'admin.longestMs', atMost: 40_000 },
    { name: 'a new controller is elected', measure: 'controllers.changes', atLeast: 1 },
    // Several JVMs that start at once can block two CPUs for more than 1 s.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    // A new active controller starts a new session for every broker, so it fences no broker for the time
    // without a quorum.
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
