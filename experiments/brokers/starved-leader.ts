import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'starved-leader',
  shows:
    'Limits the leader of partition 0 to 5% of a CPU for 15 s. Its responses take seconds, which is too slow for clients that time out after 2 s. It keeps its session, so no leader changes.',
  // Responses take about as long as the probe waits, so chance decides which of them count as an outage.
  variesByChance: true,
  method: [
    { do: 'inject', fault: 'cpu-starve', target: { leaderOf: 0 }, with: { cpus: 0.05 } },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // At most 0.2 s before the fault.
    { name: 'writes become slow', measure: 'latencyMs.during.p99', atLeast: 1_000 },
    // 15 s, and 3 s until the broker has answered what waits.
    {
      name: 'writes recover when the broker gets its CPU back',
      measure: 'produce.longestMs',
      atMost: 18_000,
    },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
