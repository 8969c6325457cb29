import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'isolated-raft-leader',
  shows:
    'Cuts the active controller off from the other controllers, but not from the brokers (KAFKA-15489). Checks that it resigns and that the brokers find the new controller.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { between: 'active-controller', and: { allOf: 'controller' } },
    },
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // The other controllers detect the cut after controller.quorum.fetch.timeout.ms (2 s), less a fetch in
    // flight, and elect a new leader within 2 s. The old leader resigns after 1.5 times that timeout: 3 s.
    { name: 'a new controller is elected', measure: 'controllers.electedMs', atLeast: 1_000, atMost: 10_000 },
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    // Client timeouts (5 s) can make the wait some seconds longer.
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 12_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
