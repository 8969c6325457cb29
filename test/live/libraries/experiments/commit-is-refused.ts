import { defineEssential, untilClientsResume } from 'kafka-chaos';

const refusal = { api: 'OffsetCommit', do: 'error', error: 'COORDINATOR_LOAD_IN_PROGRESS' } as const;

export default defineEssential({
  name: 'commit-is-refused',
  shows: 'Rejects three commits of the service in a row, which are all the attempts that kafka-go makes.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'request', with: { ...refusal, client: 'service', times: 3 } },
    { do: 'heal' },
    untilClientsResume,
  ],
});
