import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'disk-is-slow',
  shows:
    'Delays each write to the disk of a broker by 20 ms, for 15 s. The broker stays in the ISR, so writes with acks=all slow down.',
  method: [
    { do: 'inject', fault: 'slow-disk', target: { leaderOf: 0 }, with: { delayMs: 20 } },
    { do: 'wait', durationMs: 15_000 },
    { do: 'heal' },
  ],
});
