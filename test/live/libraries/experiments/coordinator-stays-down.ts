import { defineEssential } from 'kafka-chaos';

export default defineEssential({
  name: 'coordinator-stays-down',
  shows: 'Kills the group coordinator, and restarts it long after another broker has taken over.',
  method: [
    { do: 'inject', fault: 'kill', target: 'group-coordinator' },
    { do: 'wait', durationMs: 40_000 },
    { do: 'heal' },
  ],
});
