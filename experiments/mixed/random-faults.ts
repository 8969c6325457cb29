import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'random-faults',
  shows:
    'Injects random faults into nodes and network links, some of them at the same time. No acknowledged record may be lost. The same seed gives the same faults.',
  variesByChance: true,
  method: [{ do: 'random', rounds: 4, atOnce: 2, waitMs: { atLeast: 1_000, atMost: 5_000 } }],
  expectations: [
    { name: 'writes succeed', measure: 'produce.ok', atLeast: 300 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
    ...intact,
  ],
});
