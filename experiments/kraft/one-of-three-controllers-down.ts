import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'one-of-three-controllers-down',
  shows:
    'Kills one of three controllers, a standby. The other two are a majority, so admin requests, writes and reads continue.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'standby-controller' },
    { do: 'wait', durationMs: 6_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // No request needs this controller, but its return can cause a short election (voter-returns).
    { name: 'admin requests continue', measure: 'admin.longestMs', atMost: 5_000 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 100 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
