import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'clients-cut-from-leader',
  shows:
    'Cuts clients off from the leader of partition 0 for 10 s. The other brokers can still reach it, so no new leader is elected, and the partition stays unavailable.',
  method: [
    { do: 'inject', fault: 'cut', target: { from: 'clients', to: { leaderOf: 0 } } },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    {
      name: 'writes are unavailable as long as the cut lasts',
      measure: 'produce.longestMs',
      atLeast: 10_000,
    },
    // Add 1 s to check the cut, 1 s to reconnect, 1 s for a busy machine, and 1 s of reserve.
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 14_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no rejected record is in the log', measure: 'safety.phantom', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
    { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
  ],
});
