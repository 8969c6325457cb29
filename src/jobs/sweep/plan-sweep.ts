/**
 * The plan of a sweep: rounds of every point with every experiment. The first rounds show which further runs
 * are needed. The order in a round is random, so that changes of the machine affect all points equally.
 */

import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { listOpenMeasurements } from '../../judge/analysis/tradeoff/open-measurements.ts';
import { readPoints } from '../../judge/analysis/tradeoff/points.ts';
import type { Result, Sweep } from '../../judge/formats/suite-json.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { listDeclarations } from '../../runner/participants/index.ts';
import { createRandom } from '../../runner/random.ts';
import { hasSameSettings, type Planned, plan } from '../../runner/suite/plan.ts';
import type { Suite } from '../../runner/suite/run-suite.ts';
import type { Axis, Combination } from './grid.ts';

interface SweepOptions {
  /** Hidden values are numbered in the order of their axis. */
  axes?: readonly Axis[];
  points: readonly Combination[];
  repeat: number;
  seed: number;
  say?: Say;
}

/** @throws UsageError if an experiment cannot run as requested */
export function planSweep(
  experiments: readonly Experiment[],
  cluster: WantedCluster,
  { axes = [], points, repeat, seed, say }: SweepOptions,
): Planned[] {
  const { set: names } = maskData({ axes, set: points });
  // Most messages are the same for all points.
  const messages = new Set<string>();
  const all = points.flatMap((set, i) =>
    plan(experiments, cluster, { repeat, set, say: (line) => messages.add(line) }).map((run) => ({
      ...run,
      set: names[i]!,
    })),
  );
  for (const message of messages) say?.(message);
  return createRandom(seed)
    .shuffle(all)
    .sort((a, b) => a.n - b.n)
    .map((planned, index) => ({ ...planned, index }));
}

/**
 * A team's service that ignores the compared client settings would show no difference between them.
 * @throws UsageError unless the requests of the service can prove that it reads its settings
 */
export function refuseUnprovenSettings(
  planned: readonly Planned[],
  axes: readonly Axis[],
  measure: string,
): void {
  const axis = axes.find(({ setting }) => /^(consumer|producer):/.test(setting));
  for (const { experiment, settings } of axis ? planned : []) {
    if (experiment.workload.applications.length > 0 && !measure.startsWith('service.')) continue;
    for (const { explainUnprovenSettings } of listDeclarations(experiment)) {
      const problem = explainUnprovenSettings?.(settings);
      if (problem !== undefined) throw new UsageError(`--set ${axis!.setting}: ${problem}`);
    }
  }
}

/** @returns whether a run can still change the answer of the sweep, considering the results so far */
export function trackNeededRuns(sweep: Sweep): NonNullable<Suite['isNeeded']> {
  // Hundreds of waiting runs ask after each result, so they share one analysis.
  let known: { count: number; open: ReturnType<typeof listOpenMeasurements> } | undefined;
  return (run, results) => {
    if (!results.some((result) => hasSameSettings(result, run))) return true;
    if (known?.count !== results.length)
      known = {
        count: results.length,
        open: listOpenMeasurements(readPoints({ results }, sweep), sweep),
      };
    return known.open.some(
      ({ point, experiment }) => experiment === run.experiment.name && hasSameSettings(point, run),
    );
  };
}

/** A point is skipped after this many runs if none of them could be executed. */
const maxFailedStarts = 2;

/** @returns why a run of a sweep should be skipped; undefined if it should not */
export function findSkipReason({ set }: Planned, results: readonly Result[]): string | undefined {
  const tried = results.filter((result) => hasSameSettings(result, { set }) && result.tookMs > 0);
  if (tried.length < maxFailedStarts || tried.some(({ run }) => run !== undefined)) return undefined;
  return `no run could be completed with ${(set ?? []).join(' ')}: ${tried.at(-1)!.reason}`;
}
