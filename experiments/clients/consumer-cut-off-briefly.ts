import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'consumer-cut-off-briefly',
  shows:
    'Cuts the kafkajs consumer off from all brokers for 8 s, which is shorter than its session timeout. It rejoins as a new member, and the group waits until the session of the old member expires.',
  // consumer-cut-off has this wait, too, and is longer.
  suites: [],
  method: [
    { do: 'inject', fault: 'cut-consumer' },
    { do: 'wait', durationMs: 8_000 },
    { do: 'heal' },
    // The session of a kafkajs consumer lasts 30 s.
    { do: 'wait', durationMs: 40_000 },
  ],
  expectations: [
    {
      name: 'the consumer group stalls for longer than the cut lasts',
      measure: 'groups.kafkajs.longestMs',
      atLeast: 9_000,
    },
    { name: 'reads continue', measure: 'consume.longestMs', atMost: 2_000 },
    { name: 'every record is delivered', measure: 'safety.undelivered', equals: 0 },
    ...intact,
  ],
});
