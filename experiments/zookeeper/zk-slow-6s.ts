import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-slow-6s',
  shows:
    "Delays ZooKeeper's responses to brokers by 120 ms on average, with peaks of 420 to 540 ms. Checks that sessions of 6 s do not expire and the controller does not change.",
  modes: ['zk'],
  settings: { broker: { 'zookeeper.session.timeout.ms': '6000' } },
  // A long interval, because the controller waits for several ZooKeeper answers, one after another, to create
  // a topic.
  workload: { administer: { intervalMs: 5_000 } },
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } },
      with: { latencyMs: 80, jitterMs: 60 },
    },
    {
      do: 'inject',
      fault: 'flap',
      target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } },
      with: { of: { fault: 'latency', with: { latencyMs: 400 } }, onMs: 500, offMs: 4_500 },
    },
    { do: 'wait', durationMs: 30_000 },
    { do: 'heal' },
  ],
  expectations: [
    // Brokers ping ZooKeeper every third of the session timeout. A session expires only without any ping for
    // the whole timeout, and a delay of 0.5 s is far below that.
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'topics are created and deleted', measure: 'admin.ok', atLeast: 10 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    ...intact,
  ],
});
