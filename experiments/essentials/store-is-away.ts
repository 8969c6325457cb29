import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'store-is-away',
  shows:
    'Stops the store of your service twice, and kills the service during the second outage. Records are lost if it ignores the errors, or commits before it writes.',
  priority: 50,
  workload: { service: { known: 'java-loop' } },
  method: [
    // Without a crash, only an ignored error can lose records. That tells the two causes apart.
    { do: 'inject', fault: 'stop-store' },
    { do: 'wait', durationMs: 10_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 60_000, isRequired: true },
    { do: 'inject', fault: 'stop-store' },
    // Longer than the interval of automatic commits.
    { do: 'wait', durationMs: 6_000 },
    { do: 'inject', fault: 'kill-service' },
    { do: 'heal', only: 'stop-store' },
    { do: 'heal' },
    { do: 'end-session' },
    { do: 'await-output', atMostMs: 120_000 },
  ],
  recoveryMs: 1_000,
  forcesOutage: true,
});
