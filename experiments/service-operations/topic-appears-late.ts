import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'topic-appears-late',
  shows:
    'Starts your service 15 s before its input topic is created. The service has to find the topic, and begin with its first record.',
  suites: ['service-operations'],
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'scale-inputs', factor: 0 },
    { do: 'inject', fault: 'stop-service', with: { allInstances: true } },
    { do: 'inject', fault: 'delete-input-topic' },
    { do: 'heal', only: 'stop-service' },
    { do: 'await-start' },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
    { do: 'scale-inputs', factor: 1 },
    // Most libraries refresh their metadata every five minutes.
    { do: 'await-output', atMostMs: 310_000 },
  ],
  forcesOutage: true,
});
