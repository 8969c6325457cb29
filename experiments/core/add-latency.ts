import { defineExperiment, intact, recoversAfterHealing } from 'kafka-chaos';

export default defineExperiment({
  name: 'add-latency',
  shows:
    'Slows the whole network down for 12 s. By default, each round trip takes 30 ms longer, as between distant availability zones; --set fault:latencyMs=100 delays each direction by 100 ms instead of 15.',
  suites: ['core', 'essentials', 'extended'],
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: 'everyone', to: 'everyone' },
      with: { latencyMs: 15, direction: 'both' },
    },
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
  ],
  expectations: [
    // With acks=all, the followers need another round trip to fetch the record.
    {
      name: 'a write takes at least one round trip',
      measure: 'latencyMs.during.p50',
      atLeast: 30,
      scalesWith: 'latencyMs',
      onlyWithDefaults: true,
    },
    // Toxiproxy interrupts a link for a moment when latency is added or removed.
    { name: 'writes stay available', measure: 'produce.longestMs', atMost: 2_000, onlyWithDefaults: true },
    { name: 'reads stay available', measure: 'consume.longestMs', atMost: 2_000, onlyWithDefaults: true },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0, onlyWithDefaults: true },
    recoversAfterHealing,
    ...intact,
  ],
});
