import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'two-and-a-half-zones',
  shows:
    'Kills one of two zones with brokers, while a third zone contains only a controller or ZooKeeper server. The topic has four replicas, two in each zone, so writes recover without the failed zone.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { brokers: 4, zones: { brokers: 'abab', controllers: 'abc', zookeepers: 'abc' } },
  topic: { replicationFactor: 4 },
  method: [
    { do: 'inject', fault: 'kill', target: { zone: 'a' } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'wait', durationMs: 5_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'writes recover while the zone is down', measure: 'produce.longestMs', atMost: 60_000 },
    ...intact,
  ],
});
