import { sum } from 'd3-array';
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import {
  getStart,
  measureUnavailability,
  type Unavailability,
} from '../../../judge/verdicts/checks/unavailability.ts';
import { isReversible, type MigrationPhase, migrationPhases } from '../../../model/cluster/migration.ts';
import { getRelease } from '../../../model/cluster/mode.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { listSteps, type PlannedStep } from '../model/plan.ts';
import { listStages } from '../model/stages.ts';
import type { Execution } from './execution.ts';
import { isSameStep } from './match-steps.ts';
import { isIrreversible, type Step } from './steps.ts';

/** A point from which a rollback is possible or not. */
export type RollbackOption = {
  /** null if no complete rollback was rehearsed from here. */
  cost: RollbackCost | null;
} & (
  | { of: 'upgrade' | 'zookeeper-upgrade'; after: 'controllers' | 'brokers' | 'finalize' | 'raise-protocol' }
  | { of: 'migration'; after: MigrationPhase }
);

interface RollbackCost {
  /** How many nodes restarted. */
  nodes: number;
  restarts: number;
  tookMs: number;
  writes: Unavailability;
  /** Admin requests need a controller. null if none were sent. */
  admin: Unavailability | null;
}

export function listRollbacks(execution: Execution): RollbackOption[] {
  const { request, steps } = execution;
  const { mode, rollbackAfter } = request;
  return listStages(request).flatMap(({ kind: of, from, to }): RollbackOption[] => {
    if (of === 'migration')
      return migrationPhases.map((after) => ({
        of,
        after,
        cost: measureMigrationRollback(after, execution),
      }));
    if (from === to) return [];
    const last = of === 'upgrade' ? 'finalize' : 'raise-protocol';
    // The step may have found nothing to raise. Earlier rehearsals also had it after a patch.
    const executed = steps.find(({ what }) => what === last);
    const isLastIrreversible = executed ? isIrreversible(executed) : getRelease(from) !== getRelease(to);
    const points = [
      ...(of === 'upgrade' && mode !== 'kraft-combined' ? (['controllers'] as const) : []),
      'brokers' as const,
      ...(isLastIrreversible ? ([last] as const) : []),
    ];
    // In a migration, "controllers" is a phase.
    const point = mode === 'zk-to-kraft' ? 'brokers' : rollbackAfter;
    return points.map((after) => ({
      of,
      after,
      cost: after === point ? measureUpgradeRollback(from, execution) : null,
    }));
  });
}

/** The way back from a later point of a stage includes that of the earlier ones. */
export function isRehearsed(
  { of, after }: Pick<RollbackOption, 'of' | 'after'>,
  rollbacks: readonly RollbackOption[],
): boolean {
  // These three phases have the same way back.
  const first = after === 'copied' || after === 'dual-write' ? 'migration-mode' : after;
  const ofStage = rollbacks.filter((each) => each.of === of);
  return ofStage.slice(ofStage.findIndex((each) => each.after === first)).some(({ cost }) => cost !== null);
}

function measureUpgradeRollback(version: string, execution: Execution): RollbackCost | null {
  const { steps, groups } = execution;
  const isRollback = (step: PlannedStep) => step.what === 'roll' && step.isRollback && step.kafka === version;
  const isComplete = !groups.some(({ missing }) => missing.some(isRollback));
  return isComplete ? measureRollback(steps.filter(isRollback), execution) : null;
}

/** A rollback counts if it began at the end of the phase, not within it, and restarted all brokers. */
function measureMigrationRollback(phase: MigrationPhase, execution: Execution): RollbackCost | null {
  if (!isReversible(phase)) return null;
  const { steps, run } = execution;
  const end = steps.findLastIndex((step) => isSameStep(step, { what: 'revert', phase }));
  const phaseEnd = steps.slice(0, end + 1).findLastIndex(({ what }) => what === 'migrate');
  if (phaseEnd < 0 || !isSameStep(steps[phaseEnd]!, { what: 'migrate', phase })) return null;
  const rollback = steps.slice(phaseEnd + 1, end + 1);
  const planned = listSteps([{ do: 'revert', from: phase }], run.cluster.nodes).flat();
  const isComplete = planned.every((step) => rollback.some((each) => isSameStep(each, step)));
  return isComplete ? measureRollback(rollback, execution) : null;
}

/** Includes outages that began between the steps. */
function measureRollback(steps: readonly Step[], { run }: Execution): RollbackCost | null {
  const [first, last] = [steps[0], steps.at(-1)];
  if (first === undefined || last === undefined) return null;
  const restarted = steps.flatMap(({ node }) => node ?? []);
  const isInside = (window: Window): boolean => {
    const atMs = getStart(window, run);
    return atMs >= first.fromMs && atMs < last.toMs;
  };
  // The last admin request that succeeded can be older than the rollback.
  const overlaps = ({ fromMs, atMostMs }: Window): boolean =>
    fromMs < last.toMs && fromMs + atMostMs > first.fromMs;
  const repeatedMs = sum(steps.slice(1), ({ fromMs, earlier }) => fromMs - (earlier?.[0]?.fromMs ?? fromMs));
  return {
    nodes: new Set(restarted).size,
    restarts: restarted.length,
    tookMs: last.toMs - first.fromMs - repeatedMs,
    writes: measureUnavailability(run.produce, isInside),
    admin: run.admin && measureUnavailability(run.admin, overlaps),
  };
}

/** "no restarts in 2.0 s", "3 restarts in 32.0 s", "6 restarts of 3 nodes in 62.0 s". */
export function formatRollback({ nodes, restarts, tookMs }: RollbackCost): string {
  const count = restarts === 0 ? 'no restarts' : pluralize(restarts, 'restart');
  return `${count}${restarts === nodes ? '' : ` of ${pluralize(nodes, 'node')}`} in ${formatDuration(tookMs)}`;
}
