import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'metadata-disk-full',
  shows:
    'Fills the disk of the active controller. The controller halts when a write fails, and another controller takes over. Writes and reads continue.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'disk-full', target: 'active-controller' },
    // The controller halts only when it needs a new disk page. At this rate of writes, that takes some
    // seconds.
    { do: 'wait', durationMs: 18_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'a new controller is elected', measure: 'controllers.electedMs', atMost: 18_000 },
    // The other controllers detect the dead one after controller.quorum.fetch.timeout.ms (2 s), less up to
    // 0.5 s for a fetch in flight.
    { name: 'admin requests wait for the new controller', measure: 'admin.longestMs', atLeast: 1_000 },
    { name: 'admin requests wait only for a short time', measure: 'admin.longestMs', atMost: 10_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
