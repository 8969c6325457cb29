import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zk-jitter',
  shows:
    "Delays ZooKeeper's responses to brokers by 120 ms on average, with peaks of up to 540 ms, for 30 s. Shows whether live brokers lose their sessions.",
  modes: ['zk'],
  suites: [],
  method: [
    {
      do: 'inject',
      fault: 'latency',
      target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } },
      with: { latencyMs: 80, jitterMs: 60 },
    },
    {
      do: 'inject',
      fault: 'flap',
      target: { from: { allOf: 'broker' }, to: { allOf: 'zookeeper' } },
      with: { of: { fault: 'latency', with: { latencyMs: 400 } }, onMs: 500, offMs: 4_500 },
    },
    { do: 'wait', durationMs: 30_000 },
    { do: 'heal' },
  ],
  // The number of elections depends on the timeouts of the run. Data loss is a failure with any timeout.
  expectations: [...intact],
});
