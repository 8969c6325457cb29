import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'broker-disk-full',
  shows:
    'Fills the disk of the leader of partition 0. The broker halts, which causes the same outage as a kill. It rejoins the ISR once its disk has free space again.',
  method: [
    { do: 'inject', fault: 'disk-full', target: { leaderOf: 0 } },
    { do: 'await-writable', atMostMs: 90_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    // If the broker kept running without its disk, or shut down cleanly, the outage would be shorter than a
    // session.
    { name: 'writes wait until the dead broker is detected', measure: 'produce.longestMs', atLeast: 6_000 },
    // A killed broker costs up to 22 s with ZooKeeper (kill-leader). The broker halts up to 2 s after the
    // disk is full.
    { name: 'the outage is no longer than after a kill', measure: 'produce.longestMs', atMost: 25_000 },
    {
      name: 'KRaft detects the dead broker sooner',
      measure: 'produce.longestMs',
      atMost: 15_000,
      modes: ['kraft'],
    },
    { name: 'new leaders are elected', measure: 'recovery.electedMs', atMost: 25_000 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 90_000 },
    ...intact,
  ],
});
