import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'pause-leader',
  shows:
    'Pauses the leader of partition 0 for 25 s, like a garbage collection that is longer than its session timeout. Another broker becomes the leader, but clients with long request timeouts keep waiting for the paused broker.',
  // This is longer than a broker session (at most 20 s with ZooKeeper) and shorter than the request timeout
  // of clients (30 s).
  method: [
    { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  prediction: 'broker-death',
  expectations: [
    { name: 'a new leader is elected', measure: 'recovery.electedMs', atMost: 'predicted' },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    { name: 'the outage is no longer than predicted', measure: 'produce.longestMs', atMost: 'predicted' },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 60_000 },
    ...intact,
  ],
});
