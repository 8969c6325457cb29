import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'voter-returns',
  shows:
    'Cuts a standby controller off for 12 s. Before Kafka 4, its return causes an unnecessary controller election. Since Kafka 4, pre-vote (KIP-996) prevents this.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 200 } },
  method: [
    { do: 'inject', fault: 'partition', target: { isolate: 'standby-controller', clients: false } },
    { do: 'wait', durationMs: 12_000 },
    { do: 'heal' },
    // The effects of the return appear in this time.
    { do: 'wait', durationMs: 6_000 },
  ],
  expectations: [
    {
      name: 'the returning controller causes an election',
      measure: 'controllers.changes',
      atLeast: 1,
      before: '4.0',
    },
    { name: 'there are only a few controller elections', measure: 'controllers.changes', atMost: 4 },
    {
      name: 'the returning controller causes no election',
      measure: 'controllers.changes',
      equals: 0,
      since: '4.0',
    },
    // A controller that reaches no other one cannot cause an election, so an election comes only after the
    // cut.
    { name: 'no controller is elected during the cut', measure: 'controllers.electedMs', atLeast: 11_000 },
    { name: 'admin requests wait only for an election', measure: 'admin.longestMs', atMost: 6_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
