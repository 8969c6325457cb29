import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'election-timeouts',
  shows:
    'Kills the active controller with the default quorum timeouts. Measures the time until another controller is active and topics can be created again.',
  modes: ['kraft'],
  settings: {
    controller: {
      'controller.quorum.election.timeout.ms': '1000',
      'controller.quorum.fetch.timeout.ms': '2000',
    },
  },
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'wait', durationMs: 8_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // The other controllers detect the dead one after 2 s, less up to 0.5 s for a fetch in flight, and start
    // an election at once. If two become candidates together, they retry after up to 1 s.
    {
      name: 'a new controller is elected soon',
      measure: 'controllers.electedMs',
      atLeast: 1_000,
      atMost: 5_000,
    },
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 8_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
