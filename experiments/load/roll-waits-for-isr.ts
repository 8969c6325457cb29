import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'roll-waits-for-isr',
  shows:
    'Stops two brokers in turn for 10 s each under load, and waits for the ISR in between. No write is rejected.',
  suites: ['load'],
  // The nodes have other names in kraft-combined.
  modes: ['zk', 'kraft'],
  // After the second stop, one broker can be the leader of all partitions. It must still have capacity left
  // for the catch-up.
  workload: { load: { rate: '1.5MB/s', consumers: 0, capacity: '5MB/s' } },
  steadyMs: 8_000,
  method: ['broker-1', 'broker-2'].flatMap((node) => [
    { do: 'inject', fault: 'stop', target: { node } },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-in-sync', atMostMs: 120_000 },
  ]),
  recoveryMs: 8_000,
  expectations: [
    {
      name: 'at least two replicas are always in sync',
      measure: 'load.errors.NOT_ENOUGH_REPLICAS',
      equals: 0,
    },
    ...intact,
  ],
});
