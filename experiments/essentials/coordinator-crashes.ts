import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'coordinator-crashes',
  shows:
    'Kills the group coordinator of your service and your client libraries, and keeps it down until all clients have recovered.',
  suites: ['essentials', 'timeout-advice'],
  priority: 10,
  method: [{ do: 'inject', fault: 'kill', target: 'group-coordinator' }, untilClientsResume, { do: 'heal' }],
  prediction: 'broker-death',
});
