import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'session-expiry-storm',
  shows:
    'Cuts all brokers off from ZooKeeper until their sessions expire. Writes continue during the cut, and stop for about 1 s when all brokers register again.',
  modes: ['zk'],
  // A request for a new topic blocks a request handler of the controller while it waits for ZooKeeper. More
  // handlers keep the broker available.
  settings: { broker: { 'num.io.threads': '32' } },
  workload: { administer: { intervalMs: 2_000 } },
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } },
    },
    // Longer than a session: 18 s, rounded up to ZooKeeper's next tick.
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    // Brokers reconnect only after that: they try one server after another, for 6 s each.
    { do: 'wait', durationMs: 12_000 },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // The last pings were up to 6 s (a third of the session) before the cut.
    {
      name: 'the sessions of the brokers expire',
      measure: 'recovery.detectedMs',
      atLeast: 10_000,
      atMost: 22_000,
    },
    { name: 'admin requests are blocked', measure: 'admin.longestMs', atLeast: 24_000 },
    { name: 'admin requests recover', measure: 'admin.longestMs', atMost: 60_000 },
    { name: 'a new controller is elected', measure: 'controllers.changes', atLeast: 1 },
    // Up to 7 s pass between the first and the last broker that registers again. Then replicas must catch up.
    { name: 'writes recover soon', measure: 'produce.longestMs', atMost: 15_000 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 60_000 },
    ...intact,
  ],
});
