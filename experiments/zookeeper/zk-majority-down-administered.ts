import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-majority-down-administered',
  shows:
    'Kills two of three ZooKeeper servers while clients create topics. These requests block all request handlers of the controller, so its partitions become unavailable.',
  modes: ['zk'],
  workload: { administer: { intervalMs: 500 } },
  method: [
    { do: 'inject', fault: 'kill', target: { majorityOf: 'zookeeper' } },
    // After 4 s, eight requests for new topics are waiting.
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'admin requests are blocked', measure: 'admin.longestMs', atLeast: 14_000 },
    {
      name: 'partitions led by the controller are unavailable',
      measure: 'produce.longestMs',
      atLeast: 9_000,
    },
    // 10 s for the start and the election of the ensemble, 7 s until brokers reconnect, and the time to
    // process waiting requests.
    { name: 'writes recover when the ensemble is back', measure: 'produce.longestMs', atMost: 40_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
