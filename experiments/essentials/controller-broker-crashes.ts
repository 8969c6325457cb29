import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'controller-broker-crashes',
  shows:
    'Kills the broker that is also the active controller, and keeps it down until all clients have recovered.',
  modes: ['zk', 'kraft-combined'],
  method: [{ do: 'inject', fault: 'kill', target: 'active-controller' }, untilClientsResume, { do: 'heal' }],
  prediction: 'broker-death',
});
