import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'revoked-access',
  shows:
    "Revokes the clients' access to the topic for 10 s, as a wrong ACL change would. This affects open connections immediately.",
  settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
  workload: { applications: [{ client: 'kafkajs' }, { client: 'platformatic' }, { client: 'java' }] },
  method: [
    { do: 'inject', fault: 'revoke-access' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'writes are rejected immediately', measure: 'produce.longestMs', atLeast: 10_000 },
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 16_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
