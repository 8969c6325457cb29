import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'active-controller-pauses',
  shows:
    'Pauses the active controller for 1, 2 and 4 s, like garbage collections. Shows whether the quorum replaces a live controller.',
  modes: ['kraft'],
  suites: [],
  method: [
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 1_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 2_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
    { do: 'inject', fault: 'pause', target: 'active-controller' },
    { do: 'wait', durationMs: 4_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
  ],
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
