import { defineExperiment } from 'kafka-chaos';

export default defineExperiment({
  name: 'flapping-link',
  shows:
    'Cuts clients off from the leader of partition 0 every other second, for 10 s. Clients reconnect between the cuts, so there are several short outages.',
  method: [
    {
      do: 'inject',
      fault: 'flap',
      target: { from: 'clients', to: { leaderOf: 0 } },
      with: { of: { fault: 'cut' }, onMs: 1_000, offMs: 1_000 },
    },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 30_000 },
  ],
  expectations: [
    { name: 'writes are unavailable during a cut', measure: 'produce.longestMs', atLeast: 1_000 },
    // The first cut is 1 s longer, to check that it works. A client that misses one gap reconnects in the
    // next.
    { name: 'clients reconnect between the cuts', measure: 'produce.longestMs', atMost: 5_000 },
    // At least five cuts of 1 s.
    { name: 'there are several outages', measure: 'produce.unavailableMs', atLeast: 4_000 },
    { name: 'the outages end with the last cut', measure: 'produce.unavailableMs', atMost: 9_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'no acknowledged record is lost', measure: 'safety.lost', equals: 0 },
    { name: 'no rejected record is in the log', measure: 'safety.phantom', equals: 0 },
    { name: 'no record is damaged', measure: 'safety.corrupted', equals: 0 },
    { name: 'all replicas hold the same records', measure: 'safety.divergent', equals: 0 },
  ],
});
