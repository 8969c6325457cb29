/** Estimates how long runs take. The constants are typical for a machine with two CPUs. */

import { sum } from 'd3-array';
import { once } from '../../base/memoize.ts';
import { createTopology, findNodes } from '../../model/cluster/topology.ts';
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { expandMethod, findStepKind } from '../method.ts';
import { listDeclarations } from '../participants/index.ts';
import type { Planned } from './plan.ts';
import { findClusterKey } from './share-clusters.ts';

const bootMs = 10_000;
/** What a run takes besides its steps: the warm-up, the recovery and the final read. */
const overheadMs = { light: 12_000, full: 18_000 };
/** The part of it that follows the steps. */
const endingMs = 8_000;
const stepMs = 2_000;
/** A common default timeout. In a red night, each wait for the clients takes this long, up to its limit. */
export const redWaitMs = 60_000;

export interface NightOptions {
  parallel?: number | undefined;
  /** Whether each run gets a new cluster. */
  isFresh?: boolean;
}

/** The time of one run that passes. It includes the boot only if the run cannot share a cluster. */
export function estimateMs(planned: Planned, seed: number): number {
  const clusterMs = findClusterKey(planned) === undefined ? estimateClusterMs(planned) : 0;
  return clusterMs + estimateOverheadMs(planned) + estimateStepsMs(planned, seed, false);
}

/** The time of all runs if they pass, and if the clients recover slowly from every fault. No run repeats. */
export function estimateNight(
  planned: readonly Planned[],
  seed: number,
  { parallel = 1, isFresh = false }: NightOptions = {},
): { greenMs: number; redMs: number } {
  const groups = Map.groupBy(planned, (each) => (isFresh ? each : (findClusterKey(each) ?? each)));
  const clustersMs = sum([...groups.values()], (runs) => {
    // Each worker boots its own cluster.
    const [first, later] = [runs.slice(0, parallel), runs.slice(parallel)];
    return sum(first, estimateClusterMs) + sum(later, (each) => sumShared(each, 'inLaterRun'));
  });
  const estimateTotalMs = (isRed: boolean): number =>
    (clustersMs + sum(planned, (each) => estimateOverheadMs(each) + estimateStepsMs(each, seed, isRed))) /
    Math.min(parallel, planned.length || 1);
  return { greenMs: estimateTotalMs(false), redMs: estimateTotalMs(true) };
}

/** What happens once on each cluster, before its first run and after its last run. */
const estimateClusterMs = (planned: Planned): number => bootMs + sumShared(planned, 'perCluster');

const sumShared = ({ experiment }: Planned, when: 'perCluster' | 'inLaterRun'): number =>
  sum(listDeclarations(experiment), ({ sharedMs }) => sharedMs?.[when] ?? 0);

function estimateOverheadMs({ experiment }: Planned): number {
  const { isLight } = experiment.workload;
  return (
    overheadMs[isLight ? 'light' : 'full'] + sum(listDeclarations(experiment), ({ extraMs = 0 }) => extraMs)
  );
}

const estimateStepsMs = (planned: Planned, seed: number, isRed: boolean): number =>
  sum(listParts(planned, seed, isRed), ({ ms }) => ms);

/** For each action of a run that passes, how long it takes from the start of the run until it is recorded. */
export function estimateActionEndsMs(planned: Planned, seed: number): number[] {
  let endMs = estimateMs(planned, seed) - estimateStepsMs(planned, seed, false) - endingMs;
  return listParts(planned, seed, false).flatMap(({ ms, isAction }) => {
    endMs += ms;
    return isAction ? endMs : [];
  });
}

function listParts(
  { experiment, settings, mode, sizes }: Planned,
  seed: number,
  isRed: boolean,
): { ms: number; isAction?: boolean }[] {
  const getTopology = once(() => createTopology(mode, sizes));
  return expandMethod(changeFaultDuration(experiment, settings).method, seed).flatMap((step) => {
    if (step.do === 'wait') return { ms: step.durationMs };
    const kind = findStepKind(step);
    const actionsMs = kind.estimateActionsMs?.(step, getTopology());
    if (actionsMs !== undefined) return actionsMs.map((ms) => ({ ms, isAction: true }));
    const usualMs = isRed && kind.waitsForClients ? redWaitMs : (kind.usualMs ?? stepMs);
    if (step.do === 'restart-brokers') return { ms: usualMs * findNodes(getTopology(), 'broker').length };
    return { ms: 'atMostMs' in step ? Math.min(usualMs, step.atMostMs) : usualMs };
  });
}
