import { defineEssential } from 'kafka-chaos';

const delay = { api: 'OffsetFetch', do: 'delay-answer', delayMs: 2_000 } as const;

export default defineEssential({
  name: 'offsets-come-late',
  shows: 'Restarts the service, which then gets its committed offsets only after a poll has timed out.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'stop-service' },
    { do: 'inject', fault: 'request', with: { ...delay, client: 'service', times: 1, waits: false } },
    { do: 'heal', only: 'stop-service' },
    { do: 'await-output', atMostMs: 60_000 },
    { do: 'heal' },
  ],
});
