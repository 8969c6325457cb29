import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'dns-fails-at-start',
  shows:
    'The leader of partition 0 restarts while its DNS lookups time out. It cannot join the cluster until DNS is back, and the other brokers serve its partitions.',
  suites: ['kubernetes'],
  modes: ['kraft', 'kraft-combined'],
  method: [
    {
      // The restart ends only when the broker is back, so DNS has to be healed at a fixed time.
      do: 'schedule',
      faults: [
        { atMs: 0, forMs: 35_000, fault: 'dns', target: { leaderOf: 0 } },
        { atMs: 1, forMs: 1, fault: 'restart', target: { leaderOf: 0 } },
      ],
    },
  ],
  expectations: [
    {
      name: 'the broker stays out of the ISR until DNS is back',
      measure: 'recovery.fullIsrMs',
      atLeast: 25_000,
    },
    { name: 'each outage is short', measure: 'produce.longestMs', atMost: 15_000 },
    ...intact,
  ],
});
