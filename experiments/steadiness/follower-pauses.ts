import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'follower-pauses',
  shows: 'Pauses a follower for 3, 7 and 10 s, like garbage collections. Shows whether it leaves the ISR.',
  suites: [],
  method: [
    { do: 'inject', fault: 'pause', target: { followerOf: 0 } },
    { do: 'wait', durationMs: 3_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'inject', fault: 'pause', target: { followerOf: 0 } },
    { do: 'wait', durationMs: 7_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'inject', fault: 'pause', target: { followerOf: 0 } },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
