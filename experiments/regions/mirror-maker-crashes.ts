import { allCopied, defineRegionExperiment } from 'kafka-chaos';

export default defineRegionExperiment({
  name: 'mirror-maker-crashes',
  shows:
    'Kills MirrorMaker and starts it again. It copies every record, but without exactly-once it copies some of them twice.',
  method: [
    { do: 'inject', fault: 'kill-mirror' },
    { do: 'wait', durationMs: 2_000 },
  ],
  expectations: [allCopied],
});
