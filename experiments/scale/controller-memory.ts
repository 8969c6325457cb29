import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-memory',
  shows:
    'Creates 3,000 partitions and measures how much the heap of the active controller grows. The heap is measured after a full garbage collection.',
  suites: ['claims'],
  modes: ['zk', 'kraft'],
  method: [
    { do: 'measure-heap' },
    // One replica per partition, so that one machine can run them all.
    { do: 'create-topics', count: 300, partitions: 10, replicationFactor: 1 },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'measure-heap' },
  ],
  expectations: [
    { name: 'all partitions have a leader in time', measure: 'actions.createTopicsMs', atMost: 120_000 },
    // Less than 100 bytes per partition would mean that the controller does not know them.
    { name: 'the heap grows with the new partitions', measure: 'heap.grownBytes', atLeast: 300_000 },
    // About 24 MB with ZooKeeper, where the controller is a broker with its own replicas, and 11 MB with
    // KRaft.
    { name: 'the heap grows only a little', measure: 'heap.grownBytes', atMost: 60_000_000 },
    // An empty Kafka JVM uses about 10 MB of heap. The limit is 1 GiB.
    { name: 'the measured heap is plausible', measure: 'heap.liveBytes', atLeast: 10_000_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...intact,
  ],
});
