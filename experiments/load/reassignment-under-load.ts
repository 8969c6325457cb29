import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'reassignment-under-load',
  shows:
    'Moves a replica of 50 MB from broker 1 to broker 4 and back, without a replication throttle. Shows how much slower writes are meanwhile.',
  suites: ['load'],
  sizes: { brokers: 4 },
  workload: { load: { rate: '2MB/s', data: '200MB', partitions: 4, capacity: '5MB/s' } },
  steadyMs: 8_000,
  method: [{ do: 'inject', fault: 'reassign', target: { partition: 0 }, with: { of: 'load' } }],
  recoveryMs: 8_000,
  expectations: [
    { name: 'the new replica has data to copy', measure: 'load.catchUpMs', atLeast: 5_000 },
    ...intact,
  ],
});
