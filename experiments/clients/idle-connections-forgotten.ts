import { defineExperiment, intact } from 'kafka-chaos';

/** They have no connections.max.idle.ms, so the expectations also hold in a run with that setting. */
const withoutIdleLimit = ['kafkajs', 'platformatic'] as const;

export default defineExperiment({
  name: 'idle-connections-forgotten',
  shows:
    'A load balancer or firewall silently forgets connections after 6 s without a request, and the producers are idle for 8 s. Shows how long each library hangs at its next write. Compare it with --set producer:connections.max.idle.ms=1000.',
  suites: [],
  workload: {
    consumer: false,
    applications: ['java-local', ...withoutIdleLimit].map((client) => ({
      client,
      reads: false,
      intervalMs: 250,
    })),
  },
  method: [
    { do: 'inject', fault: 'forget-idle' },
    { do: 'idle-producers', durationMs: 8_000 },
    // Longer than the request timeout of every client library: that of librdkafka is 60 s.
    { do: 'await-clients', atMostMs: 65_000 },
    { do: 'heal' },
  ],
  expectations: [
    ...withoutIdleLimit.map((client) => ({
      name: `${client} hangs at its next write`,
      measure: `clients.${client}.produce.longestMs` as const,
      atLeast: 3_000,
    })),
    { name: 'the cluster stays available', measure: 'produce.longestMs', atMost: 3_000 },
    ...intact,
  ],
});
