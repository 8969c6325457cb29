import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'disk-is-full',
  shows: 'Fills the disk of a broker, which then halts, and frees it when all clients have recovered.',
  method: [
    { do: 'inject', fault: 'disk-full', target: { leaderOf: 0 } },
    // The broker halts only when a write needs a new block.
    { do: 'wait', durationMs: 5_000 },
    untilClientsResume,
    { do: 'heal' },
  ],
  prediction: 'broker-death',
});
