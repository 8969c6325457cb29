import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'controllers-unreachable-briefly',
  shows:
    'Cuts all brokers off from the controllers for about half of the default session timeout, like a short network failure. Shows whether live brokers are fenced, and whether that stops writes.',
  modes: ['kraft'],
  suites: [],
  // A single cut: after it, one broker can lead all partitions, and a second cut would need no election.
  method: [
    { do: 'inject', fault: 'partition', target: { from: { allOf: 'broker' }, to: { allOf: 'controller' } } },
    // The proof of the cut has taken two seconds already.
    { do: 'wait', durationMs: 2_000 },
    { do: 'heal' },
    // Brokers learn only now that they were declared dead.
    { do: 'wait', durationMs: 5_000 },
    { do: 'await-in-sync', atMostMs: 60_000 },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
