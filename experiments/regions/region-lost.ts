import { defineRegionExperiment, groupsResume, regionLink } from 'kafka-chaos';

export default defineRegionExperiment({
  name: 'region-lost',
  shows:
    'The link to the standby region becomes too slow for MirrorMaker, and then the primary region is lost. The clients switch to the standby cluster. The newest records never arrive there, but no consumer group may skip a record.',
  method: [
    // A quarter of what the mirrored topic needs.
    { do: 'inject', fault: 'bandwidth', target: regionLink, with: { kilobytesPerSecond: 1 } },
    { do: 'wait', durationMs: 10_000 },
    // Otherwise the proxy would still deliver what it has buffered.
    { do: 'inject', fault: 'cut', target: regionLink },
    { do: 'inject', fault: 'kill', target: { allOf: 'broker' } },
    { do: 'fail-over' },
  ],
  expectations: [...groupsResume],
});
