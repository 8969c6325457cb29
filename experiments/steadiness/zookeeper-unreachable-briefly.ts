import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zookeeper-unreachable-briefly',
  shows:
    'Cuts all brokers off from ZooKeeper for about half of the default session timeout, like a short network failure. Shows whether live brokers lose their sessions, and whether that stops writes.',
  modes: ['zk'],
  suites: [],
  // A single cut: after it, one broker can lead all partitions, and a second cut would need no election.
  method: [
    { do: 'inject', fault: 'partition', target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } } },
    // The proof of the cut has taken two seconds already.
    { do: 'wait', durationMs: 7_000 },
    { do: 'heal' },
    // Brokers learn only now that they were declared dead.
    { do: 'wait', durationMs: 5_000 },
    { do: 'await-in-sync', atMostMs: 60_000 },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
