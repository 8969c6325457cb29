import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'broker-crashes',
  shows: 'Kills a broker, and keeps it down until all clients have recovered.',
  suites: ['essentials', 'timeout-advice'],
  method: [{ do: 'inject', fault: 'kill', target: { leaderOf: 0 } }, untilClientsResume, { do: 'heal' }],
  prediction: 'broker-death',
});
