import { migration } from 'kafka-chaos';

export default migration({
  name: 'migration-broker-skipped',
  shows:
    'Skips one broker when the others restart in migration mode. The migration waits for that broker and copies no metadata. After a rollback, a second attempt with all brokers succeeds.',
  stuck: { phase: 'migration-mode', skippedNodes: ['broker-3'], withinMs: 20_000 },
  maxOutageMs: 5_000,
});
