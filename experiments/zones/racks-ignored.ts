import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'racks-ignored',
  shows:
    'Kills a zone that contains two of four brokers, with broker.rack not set. Partitions that have two of their three replicas in that zone stay unavailable, although the quorum is spread over all zones.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { brokers: 4, zones: { brokers: 'aabc' } },
  settings: { broker: { 'broker.rack': '' } },
  topic: { partitions: 4 },
  method: [
    { do: 'inject', fault: 'kill', target: { zone: 'a' } },
    { do: 'wait', durationMs: 40_000 },
    { do: 'heal' },
  ],
  expectations: [
    {
      name: 'some partitions are unavailable as long as the zone is down',
      measure: 'produce.longestMs',
      atLeast: 40_000,
    },
    ...intact,
  ],
});
