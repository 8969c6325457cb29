import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'dns-fails-for-brokers',
  shows:
    "The brokers' DNS lookups time out. Nothing happens until a broker in a new pod becomes a leader again: its followers cannot find it.",
  suites: ['kubernetes'],
  method: [
    { do: 'inject', fault: 'delete-pod', target: { leaderOf: 0 } },
    { do: 'heal' },
    { do: 'await-in-sync', atMostMs: 120_000 },
    { do: 'inject', fault: 'dns', target: { allOf: 'broker' } },
    // The JVM caches a name for 30 s.
    { do: 'wait', durationMs: 30_000 },
    { do: 'inject', fault: 'elect-preferred', target: { partition: 0 } },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
    // The ISR still looks complete, although the followers are not fetching yet.
    { do: 'await-writable', atMostMs: 60_000 },
  ],
  expectations: [
    { name: 'writes wait for DNS', measure: 'produce.longestMs', atLeast: 14_000 },
    // A lookup that has begun may still time out, and the JVM caches that failure for 10 s.
    { name: 'writes recover', measure: 'produce.longestMs', atMost: 45_000 },
    ...intact,
  ],
});
