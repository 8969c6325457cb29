import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'slow-disk-zookeeper-leader',
  shows:
    'Stalls the disk of the ZooKeeper leader for 20 s. To make the disk slow instead of stalled, add --set fault:delayMs=200.',
  modes: ['zk'],
  suites: ['disks'],
  // Writes to a slow disk take longer than 2 s, and this is about how long.
  workload: { administer: {}, probeTimeoutMs: 30_000 },
  method: [
    { do: 'inject', fault: 'slow-disk', target: 'zookeeper-leader' },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [...intact],
});
