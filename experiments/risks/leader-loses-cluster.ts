import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'leader-loses-cluster',
  shows:
    'Cuts a leader off from all other nodes, while clients can still reach it (split brain). Producers with acks=1 or acks=0 lose what they write until it is replaced.',
  suites: [],
  topic: { partitions: 1 },
  workload: { consumer: false },
  forcesOutage: true,
  method: [
    { do: 'inject', fault: 'partition', target: { isolate: { leaderOf: 0 }, clients: false } },
    { do: 'await-writable', atMostMs: 60_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 120_000 },
  ],
  expectations: intact,
});
