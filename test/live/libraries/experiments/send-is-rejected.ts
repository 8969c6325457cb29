import { defineEssential } from 'kafka-chaos';

const rejection = { api: 'Produce', do: 'error', error: 'TOPIC_AUTHORIZATION_FAILED' } as const;

export default defineEssential({
  name: 'send-is-rejected',
  shows: 'Rejects one write of the service with an error that libraries do not retry.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'request', with: { ...rejection, client: 'service', times: 1 } },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  forcesOutage: true,
});
