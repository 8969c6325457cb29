import { defineExperiment, intact, recoversAfterHealing } from 'kafka-chaos';

export default defineExperiment({
  name: 'fill-disk',
  shows:
    'Fills the disk of the leader of partition 0. The broker halts, which causes the same outage as a kill. It rejoins the ISR once its disk has free space again.',
  suites: ['core', 'extended'],
  method: [
    { do: 'inject', fault: 'disk-full', target: { leaderOf: 0 } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal' },
  ],
  expectations: [
    { name: 'writes become unavailable', measure: 'produce.longestMs', atLeast: 1_000 },
    // A killed broker costs up to 22 s with ZooKeeper (kill-leader). The broker halts up to 2 s after the
    // disk is full.
    {
      name: 'the outage is no longer than after a kill',
      measure: 'produce.longestMs',
      atMost: 25_000,
      onlyWithDefaults: true,
    },
    {
      name: 'KRaft detects the dead broker sooner',
      measure: 'produce.longestMs',
      atMost: 15_000,
      modes: ['kraft'],
      onlyWithDefaults: true,
    },
    { name: 'Kafka recovers while the disk is full', measure: 'outages.untilHealed', equals: 0 },
    recoversAfterHealing,
    ...intact,
  ],
});
