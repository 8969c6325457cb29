import { defineExperiment, intact } from 'kafka-chaos';

export default defineExperiment({
  name: 'service-freezes',
  shows:
    'Freezes one of two service instances while it is processing records, until the other instance has taken over. When the frozen instance resumes, it is a zombie and must be fenced.',
  suites: ['service-guarantees'],
  workload: { consumer: false, service: { known: 'streams-exactly-once', instances: 2 } },
  method: [
    // Slow answers keep the instance busy, so that it holds records when it freezes.
    {
      do: 'inject',
      fault: 'request',
      with: { api: 'Produce', do: 'delay-answer', delayMs: 500, client: 'service' },
    },
    { do: 'wait', durationMs: 2_000 },
    { do: 'inject', fault: 'pause-service' },
    { do: 'heal', only: 'request' },
    { do: 'await-output', atMostMs: 120_000 },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
    { do: 'await-output', atMostMs: 120_000 },
  ],
  expectations: intact,
});
