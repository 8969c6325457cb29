import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controller-changes-often',
  shows:
    'Pauses the active controller five times, so that the other controllers elect a new one each time. Writes and reads continue.',
  suites: ['extended'],
  modes: ['kraft'],
  method: [
    {
      do: 'repeat',
      times: 5,
      steps: [
        { do: 'inject', fault: 'pause', target: 'active-controller' },
        // The others notice after 2 s without an answer. An election on a busy machine took up to 5 s.
        { do: 'wait', durationMs: 8_000 },
        { do: 'heal' },
      ],
    },
  ],
  expectations: [
    { name: 'the controller changes five times', measure: 'controllers.changes', atLeast: 5 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
