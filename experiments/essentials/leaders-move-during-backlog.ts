import { defineEssential } from 'kafka-chaos';

// More inputs alone would not make a fast service fall behind.
const slowFetches = { client: 'service', api: 'Fetch', do: 'delay-answer', delayMs: 2_000 } as const;

export default defineEssential({
  name: 'leaders-move-during-backlog',
  shows:
    'Lets your service fall behind (consumer lag), and moves the leaders of its topics twice meanwhile. Its backlog then spans three leader epochs.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'inject', fault: 'request', with: { ...slowFetches, waits: false, mayMiss: true } },
    { do: 'scale-inputs', factor: 3 },
    {
      do: 'repeat',
      times: 2,
      steps: [
        { do: 'wait', durationMs: 1_500 },
        { do: 'inject', fault: 'move-leaders' },
      ],
    },
    { do: 'wait', durationMs: 2_000 },
    { do: 'scale-inputs', factor: 1 },
    { do: 'heal' },
    { do: 'await-output', atMostMs: 15_000 },
  ],
  forcesOutage: true,
});
