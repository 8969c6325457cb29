import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'none',
  shows: 'Injects no fault. The run must not report any outage, error or damaged record.',
  suites: ['extended', 'controls'],
  method: [{ do: 'wait', durationMs: 10_000 }],
  expectations: [
    { name: 'writes stay available', measure: 'produce.longestMs', equals: 0 },
    { name: 'reads stay available', measure: 'consume.longestMs', equals: 0 },
    { name: 'the consumer group never stalls', measure: 'groups.kafkajs.longestMs', equals: 0 },
    { name: 'no write is rejected', measure: 'produce.fail', equals: 0 },
    { name: 'every write gets a response', measure: 'produce.unknown', equals: 0 },
    ...intact,
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    { name: 'the consumer skips no record', measure: 'safety.skipped', equals: 0 },
    { name: 'committed offsets never decrease', measure: 'safety.offsetRewinds', equals: 0 },
    { name: 'records keep their order', measure: 'safety.reordered', equals: 0 },
    { name: 'no duplicates', measure: 'safety.duplicates', equals: 0 },
  ],
});
