import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'bandwidth-starved',
  shows:
    'Limits each client connection to the leader of partition 0 to 2 KB/s for 10 s. Writes continue slowly, because each write uses its own connection. The consumer fetches all records over one connection and falls behind.',
  topic: { partitions: 1 },
  // 50 records a second need about 10 KB/s.
  workload: { intervalMs: 20 },
  method: [
    {
      do: 'inject',
      fault: 'bandwidth',
      target: { from: 'clients', to: { leaderOf: 0 } },
      with: { kilobytesPerSecond: 2, direction: 'both' },
    },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    // A request and its response have about 300 bytes.
    { name: 'writes are slow', measure: 'latencyMs.during.p50', atLeast: 100 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'no write is rejected', measure: 'produce.fail', equals: 0 },
    { name: 'every write gets a response', measure: 'produce.unknown', equals: 0 },
    { name: 'the consumer falls behind', measure: 'groups.kafkajs.longestMs', atLeast: 1_000 },
    { name: 'the consumer catches up', measure: 'recovery.lagDrainedMs', atMost: 20_000 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    ...intact,
  ],
});
