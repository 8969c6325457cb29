import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'frozen-leader',
  shows:
    'Freezes the leader of partition 0 for 70 s, like a machine that hangs. Another broker becomes the leader within seconds, but clients keep waiting for the frozen broker until their request timeout expires.',
  suites: ['clients'],
  // Longer than the request timeout of every client library: that of librdkafka is 60 s.
  method: [
    { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 70_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  prediction: 'broker-death',
  expectations: [
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    { name: 'the outage is no longer than predicted', measure: 'produce.longestMs', atMost: 'predicted' },
    { name: 'a new leader is elected', measure: 'recovery.electedMs', atMost: 'predicted' },
    // 70 s, and some seconds until the thawed broker has caught up.
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 100_000 },
    ...intact,
  ],
});
