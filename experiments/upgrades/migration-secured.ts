import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-secured',
  shows:
    'Migrates a cluster with TLS, SCRAM users and ACLs to KRaft, including a rollback. Checks after the rollback and after the migration that every user has exactly the same permissions as before.',
  settings: { cluster: { security: 'SASL_SSL:SCRAM-SHA-512' } },
  rollbackAfter: 'dual-write',
  maxOutageMs: 10_000,
});
