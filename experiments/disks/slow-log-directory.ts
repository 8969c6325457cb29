import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'slow-log-directory',
  shows:
    "Stalls one of a broker's two log directories for 20 s. Partitions in the other directory are affected too if the same threads handle them.",
  suites: ['disks'],
  settings: { cluster: { logDirectories: '2' } },
  topic: { partitions: 6 },
  method: [
    { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 }, with: { folder: 'log-2' } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [...intact],
});
