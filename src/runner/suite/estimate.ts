/** Estimates how long runs take. The constants are typical for a machine with two CPUs. */

import { sum } from 'd3-array';
import { getGuarantee } from '../../features/service/run/experiment/service.ts';
import { shareOfStragglers } from '../../features/service/run/late-outputs.ts';
import { createTopology, findNodes } from '../../model/cluster/topology.ts';
import { changeFaultDuration } from '../experiment/fault-duration.ts';
import { expandMethod, listFaults, type Step } from '../method.ts';
import { listDeclarations } from '../participants/index.ts';
import type { Planned } from './plan.ts';
import { planSharing } from './share-clusters.ts';

const bootMs = 17_000;
/** With a light workload, the service starts once on each cluster. */
const serviceStartMs = 13_000;
/** What a run takes besides its steps: the warm-up, the recovery and the final read. */
const overheadMs = { light: 12_000, full: 25_000 };
/** So much of the wait for late duplicates overlaps with other work. */
const overlapMs = 8_000;
const stepMs = 2_000;
/** The time of `restart-brokers` is for each broker. */
const slowStepsMs: Partial<Record<Step['do'], number>> = {
  'await-writable': 8_000,
  'await-output': 10_000,
  'await-clients': 16_000,
  'await-partitions': 18_000,
  'end-session': 0,
  'scale-inputs': 0,
  'await-load': 60_000,
  'restart-brokers': 20_000,
  roll: 50_000,
  migrate: 40_000,
  replace: 25_000,
};
/** A common default timeout. In a red night, each wait for the clients takes this long, up to its limit. */
export const redWaitMs = 60_000;
const waitsForClients: readonly Step['do'][] = ['await-clients', 'await-output', 'restart-brokers'];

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
    return sum(first, estimateClusterMs) + sum(later.filter(killsService), estimateDuplicatesMs);
  });
  const estimateTotalMs = (isRed: boolean): number =>
    (clustersMs + sum(planned, (each) => estimateOverheadMs(each) + estimateStepsMs(each, seed, isRed))) /
    Math.min(parallel, planned.length || 1);
  return { greenMs: estimateTotalMs(false), redMs: estimateTotalMs(true) };
}

/** Equal for runs that share a cluster, which repetitions do not; undefined if the run needs its own. */
function findClusterKey(planned: Planned): string | undefined {
  const [use] = planSharing([planned]).uses;
  return use && `${planned.n} ${use.key}`;
}

/** What happens once on each cluster, before its first run and after its last run. */
function estimateClusterMs(planned: Planned): number {
  const { isLight, service } = planned.experiment.workload;
  return bootMs + (isLight && service ? serviceStartMs + estimateDuplicatesMs(planned) : 0);
}

function estimateDuplicatesMs({ experiment }: Planned): number {
  const { service } = experiment.workload;
  if (service === undefined || getGuarantee(service) !== 'exactly-once') return 0;
  return Math.max(0, shareOfStragglers * service.patienceMs - overlapMs);
}

const killsService = ({ experiment }: Planned): boolean =>
  listFaults(experiment.method).some(({ fault }) => fault === 'kill-service');

function estimateOverheadMs({ experiment }: Planned): number {
  const { isLight } = experiment.workload;
  const starting = listDeclarations(experiment).filter(({ isService }) => !(isLight && isService));
  return overheadMs[isLight ? 'light' : 'full'] + sum(starting, ({ extraMs = 0 }) => extraMs);
}

function estimateStepsMs(
  { experiment, settings, mode, sizes }: Planned,
  seed: number,
  isRed: boolean,
): number {
  return sum(expandMethod(changeFaultDuration(experiment, settings).method, seed), (step) => {
    if (step.do === 'wait') return step.durationMs;
    const usualMs = isRed && waitsForClients.includes(step.do) ? redWaitMs : (slowStepsMs[step.do] ?? stepMs);
    if (step.do === 'restart-brokers')
      return usualMs * findNodes(createTopology(mode, sizes), 'broker').length;
    return 'atMostMs' in step ? Math.min(usualMs, step.atMostMs) : usualMs;
  });
}
