import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zones-badly-spread',
  shows:
    'Kills a zone that contains two of three quorum members and two of four brokers, with broker.rack not set. Writes recover only when the zone is back.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { brokers: 4, zones: { brokers: 'aabc', controllers: 'aabc', zookeepers: 'aabc' } },
  settings: { broker: { 'broker.rack': '' } },
  method: [
    { do: 'inject', fault: 'kill', target: { zone: 'a' } },
    { do: 'wait', durationMs: 40_000 },
    { do: 'heal' },
  ],
  expectations: [
    {
      name: 'writes are unavailable as long as the zone is down',
      measure: 'produce.longestMs',
      atLeast: 40_000,
    },
    ...intact,
  ],
});
