import { defineEssential } from 'kafka-chaos';

const denial = { api: 'OffsetCommit', do: 'error', error: 'GROUP_AUTHORIZATION_FAILED' } as const;

export default defineEssential({
  name: 'commit-is-denied',
  shows: 'Rejects one commit of the service with an error after which kafkajs does not restart its consumer.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'request', with: { ...denial, client: 'service', times: 1 } },
    { do: 'heal' },
  ],
});
