import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'brokers-are-replaced',
  shows:
    'Kills all brokers, and starts them again. If your brokers have ephemeral storage, they start with empty disks, and acknowledged records are lost.',
  suites: [],
  // Combined nodes would also lose the metadata, and with it the topic whose records are counted.
  modes: ['zk', 'kraft'],
  topic: { partitions: 1 },
  workload: { consumer: false },
  forcesOutage: true,
  method: [
    { do: 'inject', fault: 'kill', target: { allOf: 'broker' } },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 120_000 },
  ],
  expectations: intact,
});
