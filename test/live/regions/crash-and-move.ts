import { defineRegionExperiment, groupsResume } from '../../../src/features/mirror/run/experiment.ts';

export default defineRegionExperiment({
  name: 'crash-and-move',
  shows: 'Provokes every finding that has advice: MirrorMaker crashes, and then the clients switch.',
  method: [
    { do: 'inject', fault: 'kill-mirror' },
    { do: 'heal' },
    { do: 'wait', durationMs: 5_000 },
    { do: 'fail-over' },
  ],
  expectations: [...groupsResume],
});
