import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'all-pods-deleted',
  shows:
    'Deletes the pods of all brokers at once, so that all their addresses change. A client that resolved the names only once never recovers.',
  suites: ['kubernetes'],
  method: [
    { do: 'inject', fault: 'delete-pod', target: { allOf: 'broker' } },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 120_000 },
  ],
  expectations: [
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    // The last pods cannot hand over their partitions, and use up the grace period of 30 s. Then all pods
    // start, and wait for DNS.
    { name: 'writes recover', measure: 'produce.longestMs', atMost: 120_000 },
    ...intact,
  ],
});
