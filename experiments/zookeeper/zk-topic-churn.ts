import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-topic-churn',
  shows:
    'Creates and deletes 100 topics, one at a time. Measures the writes and the CPU time that this causes in ZooKeeper, compared with an idle cluster.',
  suites: ['claims'],
  modes: ['zk'],
  method: [
    { do: 'measure-ensemble' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'measure-ensemble' },
    { do: 'churn-topics', count: 100, partitions: 3 },
    { do: 'measure-ensemble' },
  ],
  expectations: [
    // Pings keep the sessions of brokers alive, and are no writes.
    {
      name: 'an idle cluster hardly writes to ZooKeeper',
      measure: 'ensemble.first.writesPerSecond',
      atMost: 1,
    },
    {
      name: 'ZooKeeper uses almost no CPU in an idle cluster',
      measure: 'ensemble.first.processors',
      atMost: 0.1,
    },
    { name: 'topics are written to ZooKeeper', measure: 'ensemble.last.writesPerSecond', atLeast: 10 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...intact,
  ],
});
