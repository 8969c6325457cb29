import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'zone-is-lost',
  shows:
    'Kills every node in the availability zone that the cluster needs most, and keeps them down until all clients have recovered.',
  sizes: { zones: 3 },
  method: [{ do: 'inject', fault: 'kill', target: { zone: 'largest' } }, untilClientsResume, { do: 'heal' }],
  // Two elections follow each other, and a consumer's session may or may not outlast them.
  variesByChance: true,
  prediction: 'broker-death',
});
