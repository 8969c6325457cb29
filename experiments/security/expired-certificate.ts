import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'expired-certificate',
  shows:
    'Expires the certificates of all brokers. Open connections keep working, so only new clients notice. After 10 s, a short network failure closes the connections, and no client can connect until the certificates are renewed.',
  settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
  // Without kafkajs, which starts a new TLS handshake for every waiting record. On a small machine, that
  // overloads the broker long after the fault.
  workload: {
    intervalMs: 200,
    applications: [{ client: 'platformatic' }, { client: 'java' }],
    newClients: { intervalMs: 500 },
  },
  method: [
    { do: 'inject', fault: 'expire-certificate', target: { allOf: 'broker' } },
    { do: 'wait', durationMs: 10_000 },
    { do: 'inject', fault: 'cut', target: { from: 'clients', to: { allOf: 'broker' } } },
    { do: 'heal', only: 'cut' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    {
      name: 'new clients fail as soon as the fault begins',
      measure: 'newClients.longestMs',
      atLeast: 20_000,
    },
    {
      name: 'connected clients fail only when they reconnect',
      measure: 'produce.longestMs',
      atLeast: 10_000,
    },
    {
      name: 'writes recover with new certificates, without a restart',
      measure: 'produce.longestMs',
      atMost: 19_000,
    },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
