import { defineExperiment, intact } from 'kafka-chaos';

const elect = { do: 'inject', fault: 'elect-preferred', target: { partition: 0 } } as const;

export default defineExperiment({
  name: 'old-metadata',
  shows:
    'Moves a partition leader and gives clients stale metadata for 3 s, ten times. kafkajs cannot write to that partition during this time. The Java client learns about the new leader from the old leader (KIP-951).',
  suites: ['requests'],
  // After a leader change, a follower can back off once and then wait for several fetches until it is in
  // sync. With the defaults, that alone can block writes for as long as the stale metadata does.
  settings: { broker: { 'replica.fetch.backoff.ms': '100', 'replica.fetch.wait.max.ms': '100' } },
  workload: {
    applications: ['kafkajs', 'platformatic', 'java'].map((client) => ({
      client,
      reads: false,
      intervalMs: 250,
    })),
  },
  method: [
    {
      do: 'repeat',
      times: 10,
      steps: [
        {
          do: 'inject',
          fault: 'request',
          with: { api: 'Metadata', do: 'old-answer', client: 'each-library' },
        },
        { do: 'inject', fault: 'reassign', target: { partition: 0 } },
        elect,
        { do: 'wait', durationMs: 3_000 },
        { do: 'heal' },
        // Moves the leader back.
        elect,
        { do: 'heal' },
        { do: 'wait', durationMs: 2_000 },
      ],
    },
  ],
  expectations: [
    { name: 'the cluster keeps accepting writes', measure: 'produce.longestMs', atMost: 2_000 },
    {
      name: 'kafkajs waits for new metadata',
      measure: 'clients.kafkajs.produce.longestMs',
      atLeast: 2_000,
    },
    {
      name: 'the Java client does not wait for new metadata',
      measure: 'clients.java.produce.longestMs',
      atMost: 2_500,
      since: '4.0',
    },
    ...intact,
  ],
});
