import {
  defineRegionExperiment,
  groupsResume,
  regionLink,
} from '../../../src/features/mirror/run/experiment.ts';

export default {
  ...defineRegionExperiment({
    name: 'region-isolated',
    shows:
      'Like region-lost, but the primary brokers stay alive, so that their logs have exactly what they acknowledged.',
    method: [
      { do: 'inject', fault: 'bandwidth', target: regionLink, with: { kilobytesPerSecond: 1 } },
      { do: 'wait', durationMs: 10_000 },
      { do: 'inject', fault: 'cut', target: regionLink },
      // By then the copy has grown past offsets that were beyond its end, so no group resets them.
      { do: 'fail-over', groupsAfterMs: 15_000 },
    ],
    expectations: [...groupsResume],
  }),
  // The witness reads both clusters meanwhile.
  recoveryMs: 10_000,
};
