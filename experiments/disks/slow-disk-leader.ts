import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'slow-disk-leader',
  shows:
    'Stalls the disk of the leader of partition 0 for 20 s. To make the disk slow instead of stalled, add --set fault:delayMs=200.',

  suites: ['extended', 'disks'],
  // Writes to a slow disk take longer than 2 s, and this is about how long.
  workload: { probeTimeoutMs: 30_000 },
  method: [
    { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [...intact],
});
