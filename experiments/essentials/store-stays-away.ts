import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'store-stays-away',
  shows:
    'Stops the store of your service for six minutes, which is much longer than store-is-away. A service that skips a record after its last retry loses it.',
  suites: ['essentials', 'service-operations'],
  // The quick experiments show their findings first.
  priority: -5,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'stop-store' },
    // By default, Spring tries a record ten times, and its connection pool waits for 30 s each time.
    { do: 'wait', durationMs: 360_000 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 120_000 },
  ],
  forcesOutage: true,
});
