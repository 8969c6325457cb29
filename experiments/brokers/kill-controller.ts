import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'kill-controller',
  shows:
    'Kills the active controller of the KRaft quorum. Admin requests wait for the next controller, but writes and reads continue.',
  suites: ['smoke', 'extended'],
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 10_000 },
    // A busy machine can delay a request for a moment. A request that waits for a controller takes seconds.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
