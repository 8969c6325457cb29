import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'dns-slow-at-start',
  shows:
    'The leader of partition 0 restarts while each DNS response takes 1 s. A lookup tries several search domains, so it takes several seconds.',
  suites: ['kubernetes'],
  modes: ['kraft', 'kraft-combined'],
  method: [
    { do: 'inject', fault: 'dns', target: { leaderOf: 0 }, with: { lookups: 'slow', delayMs: 1_000 } },
    { do: 'inject', fault: 'restart', target: { leaderOf: 0 } },
    { do: 'await-in-sync', atMostMs: 120_000 },
  ],
  expectations: [
    { name: 'a new leader is elected', measure: 'replication.leaderChanges', atLeast: 1 },
    { name: 'each outage is short', measure: 'produce.longestMs', atMost: 15_000 },
    ...intact,
  ],
});
