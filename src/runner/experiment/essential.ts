/**
 * What the experiments for a team's own setup have in common, such as those of the suite `essentials`. They
 * change no setting.
 */

import type { StepInput } from '../method.ts';
import { intact } from './expectation.ts';
import type { ExperimentInput } from './experiment.ts';
import { lightRates } from './workload.ts';

/** Longer than the default request timeout of every client library. */
export const untilClientsResume: StepInput = { do: 'await-clients', atMostMs: 90_000 };

type Essential = Omit<ExperimentInput, 'expectations' | 'settings' | 'topic'> &
  Partial<Pick<ExperimentInput, 'expectations'>>;

export const defineEssential = ({
  workload,
  expectations = [],
  ...experiment
}: Essential): ExperimentInput => ({
  suites: ['essentials'],
  ...experiment,
  // Objectives are in seconds, so a slow probe is enough. It leaves the CPUs to the team's own software.
  workload: { intervalMs: lightRates.intervalMs, consumer: false, isLight: true, ...workload },
  warmUpAtMostMs: 45_000,
  expectations: [
    { name: 'Kafka recovers while the fault lasts', measure: 'outages.untilHealed', equals: 0 },
    ...expectations,
    ...intact,
  ],
});
