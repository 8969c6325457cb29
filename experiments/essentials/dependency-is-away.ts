import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'dependency-is-away',
  shows:
    'Makes the schema registry and the other dependencies of your service refuse connections, and restarts the service meanwhile. It must not skip a record because of that.',
  priority: 45,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'cut-dependencies' },
    { do: 'wait', durationMs: 5_000 },
    // A running service has its schemas in a cache.
    { do: 'inject', fault: 'stop-service', with: { allInstances: true } },
    { do: 'heal', only: 'stop-service' },
    { do: 'await-start' },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  recoveryMs: 1_000,
  forcesOutage: true,
});
