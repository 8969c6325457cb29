import { allCopied, defineRegionExperiment, groupsResume } from 'kafka-chaos';

export default defineRegionExperiment({
  name: 'planned-move',
  shows:
    'Moves the clients to the standby cluster without a failure: the producer stops, MirrorMaker catches up, the consumer groups switch, and the producer follows. Nothing may be lost or skipped.',
  method: [{ do: 'fail-over', planned: true }],
  expectations: [allCopied, ...groupsResume],
});
