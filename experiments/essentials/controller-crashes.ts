import { defineEssential, untilClientsResume } from 'kafka-chaos';

export default defineEssential({
  name: 'controller-crashes',
  shows: 'Kills the active KRaft controller for at least 15 s. Another controller has to take over.',
  modes: ['kraft'],
  workload: { administer: { intervalMs: 2_000 } },
  method: [
    { do: 'inject', fault: 'kill', target: 'active-controller' },
    { do: 'wait', durationMs: 12_000 },
    untilClientsResume,
    { do: 'heal' },
  ],
});
