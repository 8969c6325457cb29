import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'service-is-deployed',
  shows: 'Stops an instance of your service with SIGTERM and starts it again, as in a deployment.',
  priority: 20,
  workload: { service: { known: 'java-loop' } },
  method: [{ do: 'inject', fault: 'stop-service' }, { do: 'heal' }, untilClientsResume],
  recoveryMs: 1_000,
});
