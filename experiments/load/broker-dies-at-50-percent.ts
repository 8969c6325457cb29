import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'broker-dies-at-50-percent',
  shows:
    'Kills a broker for 25 s while the load takes 50 % of the network capacity. The others carry the load, and the broker needs longer to catch up than it was away.',
  suites: ['load'],
  workload: { load: { rate: '2.5MB/s', capacity: '5MB/s' } },
  steadyMs: 8_000,
  method: [
    { do: 'inject', fault: 'kill', target: { leaderOf: 0 } },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
  ],
  recoveryMs: 8_000,
  // With ZooKeeper, the producers are still behind when the broker returns, and the rule predicts a minute.
  expectations: [{ name: 'the broker catches up', measure: 'load.catchUpMs', atMost: 90_000 }, ...intact],
});
