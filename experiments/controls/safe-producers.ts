import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'safe-producers',
  shows:
    'Kills a leader, isolates the next leader, and pauses a third. With acks=all, idempotence and read_committed, kafka-chaos must not find any lost or duplicate record.',
  suites: ['extended', 'controls'],
  workload: {
    applications: [{ client: 'java', idempotent: true }],
    transactions: {},
  },
  method: [
    { do: 'inject', fault: 'kill', target: { leaderOf: 0 } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
    {
      do: 'inject',
      fault: 'partition',
      target: { between: { leaderOf: 0 }, and: { followersOf: 0 }, service: 'replication' },
    },
    { do: 'wait', durationMs: 5_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
    // This is longer than a broker session and shorter than the request timeout of clients.
    { do: 'inject', fault: 'pause', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 6_000 },
    { name: 'writes recover after each fault', measure: 'produce.longestMs', atMost: 30_000 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    { name: 'no rejected or aborted record is read', measure: 'safety.phantom', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
    { name: 'records keep their order', measure: 'safety.reordered', equals: 0 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    { name: 'the consumer skips no record', measure: 'safety.skipped', equals: 0 },
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
  ],
});
