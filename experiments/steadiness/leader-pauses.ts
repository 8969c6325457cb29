import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'leader-pauses',
  shows:
    'Pauses a leader for 1, 3, 5, 7 and 10 s, like garbage collections. Shows whether the cluster replaces a live leader.',
  suites: [],
  method: [1, 3, 5, 7, 10].flatMap((seconds) => [
    { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 1_000 * seconds },
    { do: 'heal' },
    { do: 'await-in-sync', atMostMs: 60_000 },
    { do: 'await-writable', atMostMs: 60_000 },
  ]),
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
