import { defineExperiment, intact } from '../../src/index.ts';

export default defineExperiment({
  name: 'member-cut-off',
  shows:
    'Cuts off one of three members of a group. When its session has ended, the others take its partition.',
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
      name: 'the group waits for the session, and not for the end of the cut',
      measure: 'groups.kafkajs.longestMs',
      atLeast: 7_000,
      atMost: 20_000,
    },
    { name: 'the group skips no record', measure: 'safety.skipped', equals: 0 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    ...intact,
  ],
});
