import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'service-crashes',
  shows:
    'Kills an instance of your service and restarts it. Its partitions wait until the session of the old consumer expires.',
  priority: 25,
  workload: { service: { known: 'java-loop' } },
  method: [{ do: 'inject', fault: 'kill-service' }, { do: 'heal' }, untilClientsResume],
  recoveryMs: 1_000,
});
