import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'clients-cut-off',
  shows:
    'Drops all packets between clients and brokers for 20 s. No connection is closed, and the cluster itself stays healthy. Shows how long clients take to notice that the network is back.',
  suites: ['clients'],
  method: [
    {
      do: 'inject',
      fault: 'partition',
      target: { from: 'clients', to: { allOf: 'broker' } },
      with: { as: 'lost-packets' },
    },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    {
      name: 'writes are unavailable while the network is down',
      measure: 'produce.longestMs',
      atLeast: 19_000,
    },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    ...intact,
  ],
});
