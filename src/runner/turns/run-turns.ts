/** Asks for the machine whenever a run needs more of it, or less. Does nothing for a run that is alone. */

import type { Cluster } from '../../model/cluster/cluster.ts';
import type { TakeTurn, Turn } from '../../model/cluster/turn.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { listLibraries } from '../experiment/workload.ts';
import type { Step } from '../method.ts';
import { hasBusyParticipant, listPhases, planParts } from './plan-parts.ts';

export type RunTurns = ReturnType<typeof planTurns>;

const usualWarmUpMs = 6_000;

/** @param steps the expanded method */
export function planTurns(takeTurn: TakeTurn | undefined, experiment: Experiment, steps: readonly Step[]) {
  const parts = planParts(experiment, steps);
  let current: { index: number; sinceMs: number } | undefined;

  const enter = async (index: number): Promise<void> => {
    const previous = current && parts[current.index]!;
    const canWait = !current || performance.now() - current.sinceMs < (previous?.releasesWithinMs ?? 0);
    if (previous?.demand !== parts[index]!.demand || parts[index]!.releasesWithinMs !== undefined)
      await takeTurn?.({ phases: listPhases(parts.slice(index)), isDue: !canWait });
    current = { index, sinceMs: performance.now() };
  };
  return {
    beforeWarmUp: async ({ before }: Pick<Cluster, 'before'>) =>
      await takeTurn?.(chooseWarmUpTurn(experiment, before !== undefined)),
    beforeMeasurement: () => enter(0),
    beforeStep: (index: number) => enter(index + 1),
    beforeLastHealing: () => enter(parts.length - 2),
    afterRecovery: () => enter(parts.length - 1),
    async afterMeasurement(): Promise<void> {
      if (!hasBusyParticipant(experiment)) await takeTurn?.({ phases: [] });
    },
  };
}

/** @param isWarm the cluster has served a run, so the probe's consumer only waits for its first rebalance */
export function chooseWarmUpTurn(experiment: Experiment, isWarm: boolean): Turn {
  if (hasBusyParticipant(experiment)) return { phases: [{ demand: 'busy', ms: Infinity }] };
  const isIdle = isWarm && listLibraries(experiment.workload).length === 0;
  return { phases: isIdle ? [] : [{ demand: 'busy', ms: usualWarmUpMs, work: 'warm-up' }] };
}
