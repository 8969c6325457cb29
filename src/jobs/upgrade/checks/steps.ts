/**
 * The executed steps and the damage of each: outages, errors, leader changes, and whether replicas were in
 * sync at its end.
 */

import { sum } from 'd3-array';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import type { Timeline } from '../../../judge/formats/timeline-json.ts';
import {
  type Bounds,
  getStart,
  measureOutages,
  type Outages,
  type Span,
} from '../../../judge/verdicts/checks/unavailability.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { createRoll, type PlannedStep } from '../model/plan.ts';
import { getStageKind } from '../model/stages.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { describeTime, nameStep } from './step-names.ts';

/** null means unknown. */
interface StepDamage extends Outages {
  leaderChanges: number | null;
  /** Failed attempts to write. */
  errors: Bounds | null;
  /** The slowest acknowledged write. */
  slowestMs: Bounds | null;
  p99Ms: number | null;
  maxLag: Bounds | null;
}

/** An attempt that a busy machine disturbed, and the `undo` action that followed it. */
interface EarlierAttempt extends Span {
  undo: Action;
}

/** Its span is that of its last attempt. */
export type Step = Span & {
  name: string;
  /** Missing unless the step was repeated. */
  earlier?: readonly EarlierAttempt[];
  /** What was done, or the evidence that the phase is complete. */
  detail: string;
  raised?: Action['raised'];
  damage: StepDamage;
  /** All replicas were in sync at the end of the step; null if unknown. */
  inSync: boolean | null;
  /** After the step, a rollback to the old version is still possible; in a migration, to ZooKeeper. */
  canRollBack: boolean;
} & PlannedStep;

export function measureSteps(
  request: UpgradeRequest,
  run: MeasuredRun,
  timeline: Timeline | undefined,
): Step[] {
  const { actions } = run;
  const steps = actions.flatMap((action, index) => {
    const step = readStep(action, actions);
    if (step === undefined || actions[index + 1]?.what === 'undo') return [];
    const { detail, raised, outOfSync } = action;
    const earlier = listEarlierAttempts(actions, index);
    return [
      { ...step, detail, raised, outOfSync, ...toSpan(action), ...(earlier.length > 0 && { earlier }) },
    ];
  });
  return steps.map(({ outOfSync, ...step }, index) => ({
    ...step,
    name: nameStep(step),
    damage: {
      ...measureOutages(run, (window) => findStepIndex(window, steps, run) === index),
      ...readTimeline(step, timeline),
    },
    inSync: outOfSync === undefined ? wasInSync(step.toMs, timeline) : false,
    canRollBack: !steps
      .slice(0, index + 1)
      .some((each) => isIrreversible(each) && getStageKind(each, request) === getStageKind(step, request)),
  }));
}

const toSpan = ({ atMs, tookMs }: Action): Span => ({ fromMs: Math.max(0, atMs - tookMs), toMs: atMs });

function listEarlierAttempts(actions: readonly Action[], index: number): EarlierAttempt[] {
  const [attempt, undo] = [actions[index - 2], actions[index - 1]];
  if (attempt === undefined || undo?.what !== 'undo') return [];
  return [...listEarlierAttempts(actions, index - 2), { ...toSpan(attempt), undo }];
}

/** @param step with what it recorded: an upgrade of features that were new already changes nothing */
export function isIrreversible(step: PlannedStep & Pick<Action, 'raised'>): boolean {
  if (step.what === 'finalize' || step.what === 'raise-protocol') return step.raised !== undefined;
  return step.what === 'migrate' && step.phase === 'finalized';
}

type Action = MeasuredRun['actions'][number];

function readStep(action: Action, actions: readonly Action[]): PlannedStep | undefined {
  const { what, node, kafka, phase } = action;
  if (what === 'finalize' || what === 'raise-protocol') return { what };
  if (what === 'roll')
    return node === undefined || kafka === undefined
      ? undefined
      : createRoll(node, kafka, actions.slice(0, actions.indexOf(action)));
  if (phase === undefined) return undefined;
  if (what === 'migrate') return node === undefined ? { what, phase } : { what, phase, node };
  if (what !== 'revert') return undefined;
  if (node === undefined) return { what, phase };
  // A KRaft broker restarts twice in a rollback, first into migration mode. This also holds if it became one
  // in a phase that failed.
  const restarts = actions.filter((each) => each.node === node && each.phase !== undefined);
  const at = restarts.indexOf(action);
  const [before, after] = [restarts[at - 1], restarts[at + 1]];
  const wasKraftBroker = before?.what === 'migrate' && before.phase === 'kraft-brokers';
  const into = wasKraftBroker || after?.what === 'revert' ? 'migration mode' : 'ZooKeeper';
  return { what, phase, node, into };
}

/** Outages that began between steps, or after the last one. */
export function measureOutagesOutside(steps: readonly Step[], run: MeasuredRun): Outages {
  const fromMs = steps[0]?.fromMs ?? Infinity;
  return measureOutages(
    run,
    (window) => getBegin(window, run) >= fromMs && findStepIndex(window, steps, run) < 0,
  );
}

/** An outage belongs to the step in which it began, even if it lasted longer. */
export function findStep(window: Window, steps: readonly Step[], run: MeasuredRun): Step | undefined {
  return steps[findStepIndex(window, steps, run)];
}

function findStepIndex(
  window: Window,
  steps: readonly Pick<Step, keyof Span | 'earlier'>[],
  run: MeasuredRun,
): number {
  const atMs = getBegin(window, run);
  return steps.findLastIndex((step) => (step.earlier?.[0] ?? step).fromMs <= atMs && atMs < step.toMs);
}

/** Admin requests and new clients are so far apart that their last success is often in the step before. */
function getBegin(window: Window, run: MeasuredRun): number {
  const { admin, newClients, workload } = run;
  const isOf = (availability: typeof admin): boolean =>
    availability?.partitions.some(({ windows }) => windows.includes(window)) ?? false;
  const rare = isOf(admin) ? workload.administer : isOf(newClients) ? workload.newClients : undefined;
  return rare === undefined ? getStart(window, run) : window.fromMs + rare.intervalMs;
}

/** When an outage began: "while broker-3 restarted in migration mode". */
export function locateOutage(window: Window, steps: readonly Step[], run: MeasuredRun): string {
  const [step, atMs] = [findStep(window, steps, run), getBegin(window, run)];
  return step?.earlier?.some(({ toMs, undo }) => toMs <= atMs && atMs < undo.atMs)
    ? `while the ${step.name} was undone for a repetition`
    : describeTime(step);
}

/**
 * The timeline counts errors and lag in bins. A bin on the border of a step only counts for the upper bound.
 */
function readTimeline(step: Span, timeline: Timeline | undefined): Omit<StepDamage, keyof Outages> {
  if (timeline === undefined) {
    return { leaderChanges: null, errors: null, slowestMs: null, p99Ms: null, maxLag: null };
  }
  const { errors, lag, latency } = timeline;
  const isInside = (atMs: number) => atMs >= step.fromMs && atMs < step.toMs;
  const overlaps = (bin: number, binMs: number) => bin * binMs < step.toMs && (bin + 1) * binMs > step.fromMs;
  const measureBins = (binMs: number, measure: (isCounted: (bin: number) => boolean) => number): Bounds => ({
    atLeast: measure((bin) => bin * binMs >= step.fromMs && (bin + 1) * binMs <= step.toMs),
    atMost: measure((bin) => overlaps(bin, binMs)),
  });
  const acknowledged = latency.tookMs.flatMap((tookMs, i) =>
    latency.outcome[i] === 'ok' ? [{ atMs: latency.atMs[i]!, tookMs }] : [],
  );
  const tookMs = acknowledged
    .filter(({ atMs }) => isInside(atMs))
    .map((write) => write.tookMs)
    .toSorted((a, b) => a - b);
  const inBins = acknowledged.filter(({ atMs }) => overlaps(Math.floor(atMs / latency.binMs), latency.binMs));
  // A thinned out timeline keeps the slowest write of each bin, but not enough for a percentile.
  const isComplete = latency.attempts === latency.atMs.length;
  return {
    leaderChanges: countLeaderChanges(isInside, timeline),
    errors: measureBins(errors.binMs, (isCounted) =>
      sum(Object.values(errors.byName).flat(), ([bin, count]) => (isCounted(bin) ? count : 0)),
    ),
    slowestMs:
      tookMs.length === 0
        ? null
        : { atLeast: tookMs.at(-1)!, atMost: Math.max(...inBins.map((write) => write.tookMs)) },
    p99Ms: (isComplete ? tookMs[Math.ceil(0.99 * tookMs.length) - 1] : null) ?? null,
    maxLag:
      lag &&
      measureBins(lag.binMs, (isCounted) => Math.max(0, ...lag.most.filter((_, bin) => isCounted(bin)))),
  };
}

/** Counts changes to another leader in a higher epoch, as the measure `leaderChanges` in run.json does. */
function countLeaderChanges(
  isInside: (atMs: number) => boolean,
  { leadership, leftOut }: Timeline,
): number | null {
  if (leftOut.leadership !== undefined || leadership.length === 0) return null;
  const leaders = new Map<number, { leader: number; leaderEpoch: number }>();
  let changes = 0;
  for (const { atMs, partition, leader, leaderEpoch } of leadership) {
    const last = leaders.get(partition);
    if (leader === null || leaderEpoch < (last?.leaderEpoch ?? -1)) continue;
    const isChange = last !== undefined && leader !== last.leader && leaderEpoch > last.leaderEpoch;
    if (isChange && isInside(atMs)) changes++;
    leaders.set(partition, { leader, leaderEpoch });
  }
  return changes;
}

/** The metadata observer polls every 100 ms, and sees a change that much later, or more on a busy machine. */
const observedWithinMs = 500;

/**
 * Checks by the metadata observer, not by the upgrade itself. Returns null if the timeline does not have all
 * changes.
 */
function wasInSync(atMs: number, timeline: Timeline | undefined): boolean | null {
  if (timeline === undefined || timeline.leftOut.leadership !== undefined) return null;
  const { leadership } = timeline;
  const replicas = Math.max(...leadership.map(({ isr }) => isr.length));
  const isrSizes = new Map<number, number>();
  const isFull = () => [...isrSizes.values()].every((size) => size === replicas);
  for (const { partition, isr } of leadership.filter((change) => change.atMs <= atMs)) {
    isrSizes.set(partition, isr.length);
  }
  if (isrSizes.size === 0) return null;
  if (isFull()) return true;
  return leadership
    .filter((change) => change.atMs > atMs && change.atMs <= atMs + observedWithinMs)
    .some(({ partition, isr }) => {
      isrSizes.set(partition, isr.length);
      return isFull();
    });
}
