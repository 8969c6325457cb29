/**
 * Steps that were repeated because the test machine was too busy. A repetition decides only what would be
 * inconclusive: it replaces outages, but none that is a No-go, and no other finding. The running rehearsal
 * asks the same rules whether to repeat its last step.
 */

import { greatest, sum } from 'd3-array';
import { formatDuration, formatRange, pluralize } from '../../../base/text/words.ts';
import type { CheckResult } from '../../../judge/extensions/check.ts';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import { listJudgedOutages } from '../../../judge/verdicts/objectives/limits.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { type Breach, filterOutages, listBreaches, listOutageLimits } from './breaches.ts';
import { type Execution, traceExecution } from './execution.ts';
import { findStep, isIrreversible, type Step } from './steps.ts';

/** A machine that stays busy must not prolong the rehearsal without end. */
const mostRepetitions = { ofStep: 2, ofAll: 4 };

const countRepetitions = ({ earlier = [] }: Step): number => earlier.length;

const findOwner = ({ window }: Pick<Breach, 'window'>, { steps, run }: Execution): Step | undefined =>
  window && findStep(window, steps, run);

/** An outage that reaches into the last attempt belongs to it. */
const isBeforeLastAttempt = ({ toMs }: Window, step: Step): boolean => toMs !== null && toMs <= step.fromMs;

/** @returns a test of whether an undisturbed repetition has replaced the attempt in which an outage was */
function matchReplaced(execution: Execution, breaches: readonly Breach[]): (window?: Window) => boolean {
  const isSettled = (step: Step): boolean =>
    step.earlier !== undefined &&
    !step.earlier.at(-1)!.undo.lostRole &&
    !breaches.some(
      (each) =>
        each.isDisturbed && findOwner(each, execution) === step && !isBeforeLastAttempt(each.window!, step),
    );
  return (window) => {
    const step = findOwner({ window }, execution);
    return step !== undefined && isBeforeLastAttempt(window!, step) && isSettled(step);
  };
}

export function setAsideDisturbedAttempts(run: MeasuredRun): MeasuredRun {
  if (!run.actions.some(({ what }) => what === 'undo')) return run;
  const execution = traceExecution(run.upgrade!, run);
  const breaches = listBreaches(run);
  const isReplaced = matchReplaced(execution, breaches);
  const failures = breaches.filter(({ isDisturbed }) => !isDisturbed);
  const isKept = (window: Window): boolean =>
    !isReplaced(window) || failures.some((each) => each.window === window);
  const revised = listOutageLimits(run).reduce(
    (each, { measure }) => filterOutages(each, measure, isKept),
    run,
  );

  const replaced = breaches.filter(({ isDisturbed, window }) => isDisturbed && isReplaced(window));
  const actions = run.actions.map((action) => {
    const own = replaced.filter((each) => findOwner(each, execution)?.earlier?.[0]?.undo === action);
    const longest = greatest(own, ({ window }) => window!.atMostMs);
    if (longest === undefined) return action;
    const { atLeastMs, atMostMs } = longest.window!;
    return { ...action, setAside: { measure: longest.measure, atLeastMs, atMostMs } };
  });
  return { ...revised, actions };
}

/** No repetition helps after a No-go, or after an outage before the first step. */
const isDecidedOtherwise = ({ harness }: MeasuredRun, breaches: readonly Breach[]): boolean =>
  harness.noiseBeforeFault.length > 0 || breaches.some(({ isDisturbed }) => !isDisturbed);

/** Whether only a repetition of the last step so far can still lead to a Go. */
export function needsRepetition(run: MeasuredRun): boolean {
  const execution = traceExecution(run.upgrade!, run);
  const step = execution.steps.at(-1);
  // A value for the whole run, such as the delay of a service, is reliable only at its end.
  const breaches = listBreaches(run).filter(({ window }) => window !== undefined);
  return (
    step !== undefined &&
    !isDecidedOtherwise(run, breaches) &&
    breaches.every((each) => findOwner(each, execution) === step) &&
    breaches.some(({ window }) => !isBeforeLastAttempt(window!, step)) &&
    findObstacle(step, execution) === undefined
  );
}

/** Each follows the name of a step. */
const obstacles = {
  irreversible: 'cannot be repeated, because it is a point of no return',
  'part-of-migration': 'cannot be repeated without the rest of the migration',
  fault: 'was not repeated, because a repetition would lack the fault of --fault-in',
  'lost-role':
    'could not be repeated exactly, because Kafka did not make the node the active controller again',
  'always-busy': `was tried ${mostRepetitions.ofStep + 1} times, and the test machine was too busy each time`,
  'none-left': `was not repeated, because a rehearsal has at most ${mostRepetitions.ofAll} repetitions`,
  'noticed-late': 'was not repeated, because the rehearsal did not notice the disturbance in time',
};

/** @returns why the step is not repeated, or not once more */
export function findObstacle(step: Step, { steps, run }: Execution): keyof typeof obstacles | undefined {
  const untilNow = steps.slice(0, steps.indexOf(step) + 1);
  if (isIrreversible(step)) return 'irreversible';
  if (step.node === undefined || step.what === 'revert' || startsMigration(untilNow, run))
    return 'part-of-migration';
  if (run.faults.some((each) => each.injectedAtMs < step.toMs && (each.healedAtMs ?? Infinity) > step.fromMs))
    return 'fault';
  if (step.earlier?.at(-1)?.undo.lostRole) return 'lost-role';
  if (countRepetitions(step) >= mostRepetitions.ofStep) return 'always-busy';
  return sum(untilNow, countRepetitions) >= mostRepetitions.ofAll ? 'none-left' : undefined;
}

/** With the last broker in migration mode, the controllers take over and copy the metadata. */
function startsMigration(untilNow: readonly Step[], { cluster }: MeasuredRun): boolean {
  const brokers = cluster.nodes.filter(({ roles }) => roles.includes('broker')).length;
  return untilNow.slice(-brokers).every((step) => step.what === 'migrate' && step.phase === 'migration-mode');
}

/** @returns nothing if the machine has disturbed no step */
export function checkRepetitions(execution: Execution): CheckResult[] {
  const { steps, run } = execution;
  const notices = steps.flatMap((step) => (step.earlier ? describeRepetition(step, run) : []));
  const reasons = explainUnrepeated(execution);
  if (notices.length + reasons.length === 0) return [];
  return [
    {
      id: 'repetitions',
      title: 'Steps that a busy test machine disturbed were repeated',
      state: reasons.length === 0 ? 'held' : 'inconclusive',
      finding: [...notices, ...reasons].join('; '),
      reasons,
      notices,
    },
  ];
}

function describeRepetition(step: Step, run: MeasuredRun): string {
  const times = countRepetitions(step) === 1 ? '' : ` ${pluralize(countRepetitions(step), 'time')}`;
  const repeated = `the ${step.name} was undone and repeated${times}, because the test machine was too busy`;
  const { setAside } = step.earlier![0]!.undo;
  if (setAside === undefined) return repeated;
  const outage = formatRange(setAside.atLeastMs, setAside.atMostMs, formatDuration);
  return `${repeated} when ${getClause(setAside.measure, run)} for ${outage}; the last attempt counts for outages, and every attempt for all other checks`;
}

const getClause = (measure: string, run: MeasuredRun): string =>
  listJudgedOutages(run).find((each) => each.measure === measure)?.clause ?? 'a client had to wait';

/** Names the first obstacle, because the rehearsal repeats no step after it. */
function explainUnrepeated(execution: Execution): string[] {
  const breaches = listBreaches(execution.run);
  if (isDecidedOtherwise(execution.run, breaches)) return [];
  const isReplaced = matchReplaced(execution, breaches);
  const [first] = breaches
    .filter(({ window }) => !isReplaced(window))
    .toSorted(
      (a, b) =>
        (a.window?.fromMs ?? execution.run.durationMs) - (b.window?.fromMs ?? execution.run.durationMs),
    );
  if (first === undefined) return [];
  const step = findOwner(first, execution);
  const cause =
    step === undefined
      ? `it is not known in which step ${getClause(first.measure, execution.run)}, so no repetition can replace that outage`
      : `the ${step.name} ${obstacles[findObstacle(step, execution) ?? 'noticed-late']}`;
  return [cause, 'to get a verdict, stop other programs on the test machine, or use one with more CPUs'];
}
