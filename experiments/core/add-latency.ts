import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'three-zones',
  shows:
    'Adds 30 ms to every network round trip, as between three availability zones. A write takes two round trips, and nothing else changes.',
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: 'everyone', to: 'everyone' },
      with: { latencyMs: 15, direction: 'both' },
    },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
  ],
  expectations: [
    // Toxiproxy interrupts a link for a moment when latency is added or removed.
    { name: 'writes stay available', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads stay available', measure: 'consume.longestMs', atMost: 2_000 },
    // One round trip for the client, and one for the followers that fetch the record.
    { name: 'a write takes two round trips', measure: 'latencyMs.during.p50', atLeast: 45, atMost: 120 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
