import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-latency',
  shows:
    "Delays the controllers' responses to brokers and to each other by 120 ms on average, with peaks of 420 to 540 ms. Checks that neither the active controller nor any partition leader changes.",
  modes: ['kraft'],
  workload: { administer: { intervalMs: 500 } },
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: { allOf: 'broker' }, to: { allOf: 'controller' } },
      with: { latencyMs: 80, jitterMs: 60 },
    },
    {
      do: 'inject',
      fault: 'latency',
      target: { between: { allOf: 'controller' }, and: { allOf: 'controller' } },
      with: { latencyMs: 80, jitterMs: 60 },
    },
    {
      do: 'inject',
      fault: 'flap',
      target: { from: { allOf: 'broker' }, to: { allOf: 'controller' } },
      with: { of: { fault: 'latency', with: { latencyMs: 400 } }, onMs: 500, offMs: 4_500 },
    },
    {
      do: 'inject',
      fault: 'flap',
      target: { between: { allOf: 'controller' }, and: { allOf: 'controller' } },
      with: { of: { fault: 'latency', with: { latencyMs: 400 } }, onMs: 500, offMs: 4_500 },
    },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [
    // Controllers start an election after 2 s without an answer (controller.quorum.fetch.timeout.ms). A delay
    // of 0.5 s and a fetch that waits for 0.5 s stay far below that.
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'admin requests continue', measure: 'admin.longestMs', atMost: 5_000 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 60 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    ...intact,
  ],
});
