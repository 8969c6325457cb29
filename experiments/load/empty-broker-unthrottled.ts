import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'empty-broker-unthrottled',
  shows:
    'A broker returns with an empty disk, and copies all data without a replication throttle. It takes all the bandwidth that it can get, and writes are slow meanwhile.',
  suites: ['load'],
  workload: { load: { rate: '1.5MB/s', data: '50MB', capacity: '5MB/s' } },
  steadyMs: 8_000,
  method: [{ do: 'inject', fault: 'wipe', target: { leaderOf: 0 } }, { do: 'heal' }],
  recoveryMs: 8_000,
  expectations: [
    { name: 'the broker catches up quickly', measure: 'load.catchUpMs', atMost: 40_000 },
    ...intact,
  ],
});
