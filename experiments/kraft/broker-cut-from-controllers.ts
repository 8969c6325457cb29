import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'broker-cut-from-controllers',
  shows:
    'Cuts the leader of partition 0 off from the controllers. The broker is fenced and another broker becomes the leader, but clients keep waiting for the old leader until their requests time out.',
  modes: ['kraft'],
  // Each waiting write needs a connection. A faster probe uses up its budget before it has proved the outage.
  workload: { intervalMs: 200 },
  method: [
    { do: 'inject', fault: 'partition', target: { from: { leaderOf: 0 }, to: { allOf: 'controller' } } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // The last heartbeat was up to 2 s before the cut. A session lasts 9 s, and the controllers notice its
    // end up to an eighth later.
    { name: 'the broker is fenced', measure: 'recovery.detectedMs', atLeast: 6_000, atMost: 11_500 },
    {
      name: 'a new leader is elected after the broker is fenced',
      measure: 'recovery.electedMs',
      atLeast: 6_000,
      atMost: 13_000,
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
