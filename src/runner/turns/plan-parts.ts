/**
 * Predicts what a run needs of the machine, from the start of its measurement to its end. Whatever cannot be
 * predicted counts as busy.
 */

import { greatest } from 'd3-array';
import { findFault } from '../../faults/index.ts';
import type { Demand, Phase } from '../../model/cluster/turn.ts';
import type { Experiment } from '../experiment/experiment.ts';
import { listLibraries } from '../experiment/workload.ts';
import type { CheckedUse } from '../fault-use.ts';
import { findStepKind, type Step } from '../method.ts';
import { listDeclarations } from '../participants/index.ts';

export interface Part extends Phase {
  /** It ends when the cluster is ready, which may be much later than expected. */
  isOpenEnded?: boolean;
  /** It waits for the end of an outage, at most for this time. Once that has ended, the healing can wait. */
  releasesWithinMs?: number;
}

type FaultKind = CheckedUse['fault'];

const usualMs = { injection: 1_500, linkHealing: 2_000, restart: 6_000, wait: 4_000 };
const unknown: Part = { demand: 'busy', ms: Infinity };
const ranks: Record<Demand, number> = { idle: 0, calm: 1, busy: 2 };

/** A service, a load or a past keeps the processors busy, and starts processes of its own. */
export const hasBusyParticipant = (experiment: Experiment): boolean =>
  listDeclarations(experiment).some(({ isService, leaves }) => isService || leaves !== undefined);

/**
 * @param steps the expanded method
 * @returns a part for the time before the first step, one for each step, one for the last healing, and one
 *   for the measurement after the recovery
 */
export function planParts(experiment: Experiment, steps: readonly Step[]): Part[] {
  const measuresLatency = experiment.expectations.some(({ measure }) => measure.startsWith('latencyMs.'));
  const parts: Part[] = [
    hasBusyParticipant(experiment) ? unknown : { demand: 'calm', ms: experiment.steadyMs },
  ];
  const limitsFaultLength = experiment.expectations.some(({ measure }) => measure === 'recovery.fullIsrMs');
  const hasLibraries = listLibraries(experiment.workload).length > 0;
  const all: Step[] = [...steps, { do: 'heal' }];
  let active: FaultKind[] = [];

  const getDemand = (faults: readonly FaultKind[], when: 'active' | 'healing'): Demand =>
    findHighest(faults.map((fault) => findFault(fault).demands?.[when] ?? 'busy')) ?? 'calm';
  const planStep = (step: Step, next: Step | undefined): Part => {
    // Nobody knows when a restarted node has calmed down.
    const isBusy = parts.at(-1)!.demand === 'busy';
    if (step.do === 'inject' && findFault(step.fault).demands && !isBusy) {
      active.push(step.fault);
      return { demand: 'calm', ms: usualMs.injection };
    }
    if (step.do === 'heal') {
      const healed = step.only === undefined ? active : [step.only];
      active = step.only === undefined ? [] : active.toSpliced(active.lastIndexOf(step.only), 1);
      const demand = isBusy ? 'busy' : getDemand(healed, 'healing');
      const ms = healed.length === 0 ? 0 : demand === 'busy' ? usualMs.restart : usualMs.linkHealing;
      return { demand, ms, isOpenEnded: true };
    }
    if (!findStepKind(step).onlyWaits) return unknown;
    const demand = findHighest([
      getDemand(active, 'active'),
      isBusy ? 'busy' : measuresLatency ? 'calm' : 'idle',
    ])!;
    if (!('atMostMs' in step)) return { demand, ms: (step as { durationMs: number }).durationMs };
    const endsAllOutages = findStepKind(step).waitsForClients || !hasLibraries;
    const isHealedNext = next?.do === 'heal' && next.only === undefined;
    return demand === 'idle' && endsAllOutages && isHealedNext && !limitsFaultLength
      ? { demand, ms: usualMs.wait, releasesWithinMs: step.atMostMs }
      : { demand, ms: usualMs.wait, isOpenEnded: true };
  };
  for (const [index, step] of all.entries()) parts.push(planStep(step, all[index + 1]));
  const last: Part = hasBusyParticipant(experiment) ? unknown : { demand: 'calm', ms: experiment.recoveryMs };
  return [...keepAfterOpenEnd(parts), last];
}

/** Processors cannot be reserved for an unknown time, so a run takes them before such a wait. */
function keepAfterOpenEnd(parts: readonly Part[]): Part[] {
  const lastRise = parts.findLastIndex(
    ({ demand }, index) => ranks[demand] > ranks[parts[index - 1]?.demand ?? 'busy'],
  );
  const first = parts.slice(0, Math.max(0, lastRise)).findIndex(({ isOpenEnded }) => isOpenEnded);
  if (first < 0) return [...parts];
  const demand = findHighest(parts.slice(first).map((each) => each.demand))!;
  return parts.map((each, index) => (index < first ? each : { demand, ms: Infinity }));
}

const findHighest = (demands: readonly Demand[]): Demand | undefined =>
  greatest(demands, (each) => ranks[each]);

/** @returns the phases that follow each other without a wait, from the first of these parts on */
export function listPhases(parts: readonly Part[]): Phase[] {
  const phases: Phase[] = [];
  for (const { demand, ms, releasesWithinMs } of parts) {
    if (releasesWithinMs !== undefined) break;
    const last = phases.at(-1);
    if (last?.demand === demand) last.ms += ms;
    else phases.push({ demand, ms, ...(demand === 'busy' && { work: 'restart' }) });
  }
  return phases;
}
