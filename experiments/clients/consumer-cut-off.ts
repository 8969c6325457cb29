import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'consumer-cut-off',
  shows:
    'Cuts the consumer off from all brokers for 35 s, longer than its session timeout. The coordinator removes it from the group. It then rejoins and resumes from its committed offsets.',
  method: [
    { do: 'inject', fault: 'cut-consumer' },
    // The session timeout of a kafkajs consumer is 30 s.
    { do: 'wait', durationMs: 35_000 },
    { do: 'heal' },
    // The consumer reads the records that it has missed.
    { do: 'wait', durationMs: 10_000 },
  ],
  expectations: [
    {
      name: 'the consumer group stalls during the cut',
      measure: 'groups.kafkajs.longestMs',
      atLeast: 34_000,
    },
    // kafkajs retries after at most 30 s, and the group waits 3 s for more members.
    {
      name: 'the consumer group resumes soon after the cut',
      measure: 'groups.kafkajs.longestMs',
      atMost: 75_000,
    },
    { name: 'the consumer catches up', measure: 'recovery.lagDrainedMs', atMost: 80_000 },
    { name: 'writes continue', measure: 'produce.longestMs', atMost: 2_000 },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'no leader changes', measure: 'replication.leaderChanges', equals: 0 },
    { name: 'every replica stays in sync', measure: 'replication.isrShrinks', equals: 0 },
    { name: 'the consumer skips no record', measure: 'safety.skipped', equals: 0 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    ...intact,
  ],
});
