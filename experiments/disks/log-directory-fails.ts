import { defineExperiment, intact } from '../../src/index.ts';

export default defineExperiment({
  name: 'log-directory-fails',
  shows:
    "Causes I/O errors in one of a broker's two log directories. Its replicas go offline, and the broker keeps serving the other directory. After 15 s, the directory is repaired and the broker is restarted.",
  suites: [],
  settings: { cluster: { logDirectories: '2' } },
  // The broker leads four of them, so the failed directory is very likely to contain a leader.
  topic: { partitions: 12 },
  workload: { intervalMs: 100 },
  method: [
    { do: 'inject', fault: 'fail-log-directory', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'replicas leave the ISR', measure: 'replication.isrShrinks', atLeast: 1 },
    { name: 'the ISR is full again only after the restart', measure: 'recovery.fullIsrMs', atLeast: 15_000 },
    { name: 'writes recover without the directory', measure: 'recovery.firstAckMs', atMost: 10_000 },
    { name: 'the broker does not crash', measure: 'processes.crashes', equals: 0 },
    ...intact,
  ],
});
