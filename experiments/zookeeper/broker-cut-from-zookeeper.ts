import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'broker-cut-from-zookeeper',
  shows:
    'Cuts the leader of partition 0 off from ZooKeeper. When its session expires, another broker becomes the leader, but clients keep waiting for the old leader until their requests time out.',
  modes: ['zk'],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: { leaderOf: 0 }, to: { allOf: 'zookeeper' } },
    },
    // Longer than a session: 18 s, rounded up to ZooKeeper's next tick.
    { do: 'wait', durationMs: 26_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 90_000 },
  ],
  expectations: [
    // The last ping was up to 6 s (a third of the session) before the cut.
    {
      name: 'the session of the broker expires',
      measure: 'recovery.detectedMs',
      atLeast: 10_000,
      atMost: 22_000,
    },
    {
      name: 'a new leader is elected during the cut',
      measure: 'recovery.electedMs',
      atLeast: 10_000,
      atMost: 24_000,
    },
    // The old leader acknowledges until its followers leave it. Then the probe waits for 2 s, and finds the
    // new one.
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    { name: 'writes recover during the cut', measure: 'produce.longestMs', atMost: 6_000 },
    { name: 'the controller does not change', measure: 'controllers.changes', equals: 0 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 60_000 },
    ...intact,
  ],
});
