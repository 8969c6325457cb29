import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'min-isr-refuses-then-heals',
  shows:
    'Shuts down both followers of partition 0. With min.insync.replicas=2, writes fail with NOT_ENOUGH_REPLICAS until the followers are back in sync.',
  suites: ['nightly', 'clients'],
  // In kraft-combined, these two nodes are the majority of the quorum.
  modes: ['zk', 'kraft'],
  method: [
    { do: 'inject', fault: 'stop', target: { followersOf: 0 } },
    { do: 'wait', durationMs: 20_000 },
    { do: 'heal' },
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    {
      name: 'writes are rejected with NOT_ENOUGH_REPLICAS',
      measure: 'errors.NOT_ENOUGH_REPLICAS',
      atLeast: 50,
    },
    {
      name: 'writes are unavailable until the followers restart',
      measure: 'produce.longestMs',
      atLeast: 20_000,
    },
    // 20 s, some seconds for the shutdown before, and two starts on two CPUs afterwards.
    { name: 'writes recover soon after the fault is healed', measure: 'produce.longestMs', atMost: 60_000 },
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 80_000 },
    ...intact,
  ],
});
