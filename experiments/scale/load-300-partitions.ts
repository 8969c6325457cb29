import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'load-300-partitions',
  shows:
    'Creates 300 partitions and kills the active controller. Measures the time until the new controller has loaded the metadata and handles admin requests.',
  // Not in the extended suite: this run only shows how the time of load-3000-partitions grows with the number
  // of partitions.
  suites: ['claims'],
  modes: ['zk', 'kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    // One replica per partition, so that one machine can run them all.
    { do: 'create-topics', count: 30, partitions: 10, replicationFactor: 1 },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    // Longer than a ZooKeeper session (18 s, rounded up to 20 s) and the election after it.
    { do: 'wait', durationMs: 35_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'all partitions have a leader in time', measure: 'actions.createTopicsMs', atMost: 30_000 },
    { name: 'a new controller is elected', measure: 'controllers.electedMs', atMost: 30_000 },
    {
      name: 'KRaft meets a stricter time limit',
      measure: 'controllers.electedMs',
      atMost: 8_000,
      modes: ['kraft'],
    },
    {
      name: 'the new controller handles admin requests before the old one restarts',
      measure: 'controllers.servesMs',
      atMost: 35_000,
    },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...intact,
  ],
});
