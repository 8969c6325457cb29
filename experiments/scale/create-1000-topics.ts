import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'create-1000-topics',
  shows:
    'Creates 1,000 topics with one partition and three replicas. Measures the time until each has a leader, and checks that writes continue.',
  suites: ['claims'],
  modes: ['zk', 'kraft'],
  method: [{ do: 'create-topics', count: 1_000, partitions: 1, replicationFactor: 3 }],
  expectations: [
    { name: 'all partitions have a leader in time', measure: 'actions.createTopicsMs', atMost: 240_000 },
    {
      name: 'KRaft meets a stricter time limit',
      measure: 'actions.createTopicsMs',
      atMost: 30_000,
      modes: ['kraft'],
    },
    // Three thousand replicas need much CPU, so writes can slow down.
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 5_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...intact,
  ],
});
