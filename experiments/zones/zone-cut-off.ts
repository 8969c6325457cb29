import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'zone-cut-off',
  shows:
    'Cuts one of three zones off for 40 s, while the clients inside it keep writing. With acks=all, none of their writes is acknowledged. Add --acks 1 to see how many records would be lost.',
  modes: ['zk', 'kraft'],
  suites: ['zones'],
  sizes: { zones: 3 },
  method: [
    { do: 'inject', fault: 'partition', target: { zone: 'a' } },
    { do: 'wait', durationMs: 40_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'writes recover outside the isolated zone', measure: 'produce.longestMs', atMost: 25_000 },
    ...intact,
  ],
});
