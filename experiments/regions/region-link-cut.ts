import { allCopied, defineRegionExperiment, regionLink } from 'kafka-chaos';

export default defineRegionExperiment({
  name: 'region-link-cut',
  shows:
    'The link to the standby region delivers nothing for 30 s, and then returns. MirrorMaker catches up, and copies every record.',
  method: [
    { do: 'inject', fault: 'blackhole', target: regionLink, with: { direction: 'both' } },
    { do: 'wait', durationMs: 30_000 },
  ],
  expectations: [allCopied],
});
