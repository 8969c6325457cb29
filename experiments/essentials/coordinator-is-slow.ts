import { defineEssential } from 'kafka-chaos';

// With the group protocol of Kafka 4, or without a group, a service lacks some of these requests.
const ofService = { client: 'service', times: 1, waits: false, mayMiss: true } as const;
const loading = { api: 'JoinGroup', do: 'error', error: 'COORDINATOR_LOAD_IN_PROGRESS' } as const;
// Longer than the usual timeout of a poll.
const lateOffsets = { api: 'OffsetFetch', do: 'delay-answer', delayMs: 2_000 } as const;

export default defineEssential({
  name: 'coordinator-is-slow',
  shows:
    'Restarts an instance of your service while the group coordinator is still loading: the first attempt to join fails, and the committed offsets come 2 s late.',
  priority: 19,
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'stop-service' },
    { do: 'inject', fault: 'request', with: { ...loading, ...ofService } },
    { do: 'inject', fault: 'request', with: { ...lateOffsets, ...ofService } },
    { do: 'heal', only: 'stop-service' },
    { do: 'end-session' },
    { do: 'await-output', atMostMs: 60_000 },
    { do: 'heal' },
  ],
  recoveryMs: 1_000,
  forcesOutage: true,
});
