import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'member-cut-off',
  shows:
    'Cuts off one of the three members of a consumer group. When its session expires, the other members take over its partition.',
  suites: [],
  workload: { members: 3, clientSettings: { 'consumer.session.timeout.ms': '10000' } },
  method: [
    { do: 'inject', fault: 'cut-consumer' },
    { do: 'wait', durationMs: 25_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 10_000 },
  ],
  expectations: [
    {
      name: 'the consumer group resumes when the session expires, before the cut ends',
      measure: 'groups.kafkajs.longestMs',
      atLeast: 7_000,
      atMost: 20_000,
    },
    { name: 'the group skips no record', measure: 'safety.skipped', equals: 0 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    ...intact,
  ],
});
