/**
 * The plan of a sweep: every point with every experiment. The order is random, so that changes of the machine
 * affect all points equally.
 */

import type { WantedCluster } from '../../cluster/wanted-cluster.ts';
import type { Result } from '../../results/results.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { createRandom } from '../random.ts';
import { hasSameSettings, type Planned, plan } from '../suite/plan.ts';
import type { Combination } from './grid.ts';

/** @throws UsageError if an experiment cannot run as requested */
export function planSweep(
  experiments: readonly Experiment[],
  cluster: WantedCluster,
  { points, repeat, seed }: { points: readonly Combination[]; repeat: number; seed: number },
): Planned[] {
  const all = points.flatMap((set) => plan(experiments, cluster, { repeat, set }));
  return createRandom(seed)
    .shuffle(all)
    .map((planned, index) => ({ ...planned, index }));
}

/** A point is skipped after this many runs if none of them could be executed. */
const maxFailedStarts = 2;

/** @returns why a run of a sweep should be skipped; undefined if it should not */
export function findSkipReason({ set }: Planned, results: readonly Result[]): string | undefined {
  const tried = results.filter((result) => hasSameSettings(result, { set }) && result.tookMs > 0);
  if (tried.length < maxFailedStarts || tried.some(({ run }) => run !== undefined)) return undefined;
  return `no run could be completed with ${(set ?? []).join(' ')}: ${tried.at(-1)!.reason}`;
}
