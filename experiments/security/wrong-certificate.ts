import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'wrong-certificate',
  shows:
    'Gives the leader of partition 0 a certificate that clients do not trust, and closes their connections to it. The other brokers still see it as healthy, so it remains the leader, and the partition is unavailable until the certificate is replaced.',
  settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
  // Without kafkajs, which starts a new TLS handshake for every waiting record. On a small machine, that
  // overloads the broker long after the fault.
  workload: { intervalMs: 200, applications: [{ client: 'platformatic' }, { client: 'java' }] },
  method: [
    { do: 'inject', fault: 'wrong-certificate', target: { leaderOf: 0 } },
    { do: 'inject', fault: 'cut', target: { from: 'clients', to: { leaderOf: 0 } } },
    { do: 'heal', only: 'cut' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    {
      name: 'writes are unavailable until the certificate is replaced',
      measure: 'produce.longestMs',
      atLeast: 10_000,
    },
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 19_000 },
    { name: 'no other broker takes over', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
