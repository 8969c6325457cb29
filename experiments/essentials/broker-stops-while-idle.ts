import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'broker-stops-while-idle',
  shows:
    'Shuts a broker down while your service has had no inputs for 10 s. The next inputs meet closed connections and outdated leaders.',
  workload: { service: { known: 'java-loop' } },
  method: [
    { do: 'scale-inputs', factor: 0 },
    { do: 'wait', durationMs: 10_000 },
    { do: 'inject', fault: 'stop', target: 'group-coordinator' },
    { do: 'scale-inputs', factor: 1 },
    untilClientsResume,
    { do: 'heal' },
  ],
});
