/**
 * What the experiments for a team's own setup have in common, such as those of the suite `essentials`. They
 * change no setting.
 */

import type { StepInput } from '../method.ts';
import { intact } from './expectation.ts';
import type { Experiment, ExperimentInput } from './experiment.ts';
import { lightWorkload } from './workload.ts';

/** A step that waits until all clients work again, for longer than the default timeout of any library. */
export const untilClientsResume: StepInput = { do: 'await-clients', atMostMs: 90_000 };

const warmUpAtMostMs = 45_000;

export const recoversByItself = {
  name: 'Kafka recovers while the fault lasts',
  measure: 'outages.untilHealed',
  equals: 0,
} as const;

/** An experiment without `settings` and `topic`. Its `expectations` are optional. */
export type EssentialInput = Omit<ExperimentInput, 'expectations' | 'settings' | 'topic'> &
  Partial<Pick<ExperimentInput, 'expectations'>> & {
    /** Its faults take all brokers away, so Kafka cannot recover while they last. */
    stopsKafka?: boolean;
  };

/**
 * Returns an experiment like those of the suite `essentials`: it keeps your settings, uses a slow probe, and
 * expects that Kafka recovers by itself and loses nothing.
 */
export function defineEssential(essential: EssentialInput): ExperimentInput {
  const { workload, expectations = [], stopsKafka, ...experiment } = essential;
  return {
    suites: ['essentials'],
    // The slow probe has too few writes for a 99th percentile anyway.
    steadyMs: 1_000,
    ...experiment,
    // Objectives are in seconds, so a slow probe is enough. It leaves the CPUs to the team's own software.
    workload: { ...lightWorkload, ...workload },
    warmUpAtMostMs,
    expectations: [...(stopsKafka ? [] : [recoversByItself]), ...expectations, ...intact],
  };
}

/**
 * Prepares an experiment for a team's own settings and software.
 * @param options.isComparison the runs are compared with each other, which needs the exact probe
 */
export function fitToTeam(experiment: Experiment, { isComparison }: { isComparison: boolean }): Experiment {
  const { suites, workload, expectations } = experiment;
  // In a night, the experiments of other suites share their cluster and service with the other essentials.
  const isOfNight = !isComparison && suites.includes('essentials') && !workload.isLight;
  return {
    ...experiment,
    ...(isOfNight && { workload: { ...workload, ...lightWorkload }, warmUpAtMostMs }),
    expectations: expectations.filter(({ onlyWithDefaults }) => !onlyWithDefaults),
  };
}
