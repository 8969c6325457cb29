import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'connection-resets',
  shows:
    'Resets the client connections to a leader five times, after it has written the records but before it responds. An idempotent Java producer retries without creating duplicates.',
  workload: { applications: [{ client: 'java', idempotent: true }] },
  method: [
    {
      do: 'repeat',
      times: 5,
      steps: [
        { do: 'inject', fault: 'reset', target: { from: 'clients', to: { leaderOf: 0 } } },
        { do: 'wait', durationMs: 500 },
        { do: 'heal' },
        { do: 'await-writable', atMostMs: 30_000 },
      ],
    },
  ],
  expectations: [
    { name: 'some writes get no response', measure: 'produce.unknown', atLeast: 1 },
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 500 },
    { name: 'the Java client is interrupted', measure: 'clients.java.produce.longestMs', atLeast: 500 },
    // A reset takes 0.5 s. Add 1 s to check it, 1 s to reconnect, 1 s for a busy machine, and 0.5 s of
    // reserve.
    { name: 'writes recover soon after each reset', measure: 'produce.longestMs', atMost: 4_000 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no rejected record is in the log', measure: 'safety.phantom', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
    { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
  ],
});
