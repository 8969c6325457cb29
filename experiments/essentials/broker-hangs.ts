import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'broker-hangs',
  shows:
    'Freezes a broker until all clients have recovered. Its connections stay open, so clients wait for their request timeout.',
  suites: ['essentials', 'timeout-advice'],
  priority: 10,
  method: [{ do: 'inject', fault: 'pause', target: { leaderOf: 0 } }, untilClientsResume, { do: 'heal' }],
  prediction: 'broker-death',
});
