import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'dns-fails-for-clients',
  shows:
    "The clients' DNS lookups fail for 20 s, while a broker in a new pod becomes a leader again. The cluster is healthy, but clients cannot find that broker.",
  suites: ['kubernetes'],
  method: [
    { do: 'inject', fault: 'delete-pod', target: { leaderOf: 0 } },
    { do: 'heal' },
    { do: 'await-in-sync', atMostMs: 120_000 },
    // Lookups that time out would block the threads that all Node.js clients of the run share.
    { do: 'inject', fault: 'client-dns', with: { lookups: 'fail' } },
    { do: 'inject', fault: 'elect-preferred', target: { partition: 0 } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'writes wait for DNS', measure: 'produce.longestMs', atLeast: 19_000 },
    { name: 'writes recover', measure: 'produce.longestMs', atMost: 30_000 },
    ...intact,
  ],
});
