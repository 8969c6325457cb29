import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zone-slow',
  shows: 'Adds 100 ms to every round trip between one of three zones and the other two.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { zones: 3 },
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { zone: 'a' },
      with: { latencyMs: 100 },
    },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
  ],
  expectations: [
    // Toxiproxy interrupts a link for a moment when latency is added or removed.
    { name: 'writes stay available', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    ...intact,
  ],
});
