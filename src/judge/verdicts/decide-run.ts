/** The one decision about a run. The exit status and all reports only show it. */

import type { Outcome } from '../../model/history/checkers/checker.ts';
import {
  type CheckedRun,
  type CheckResult,
  isObjection,
  runChecks,
  type State,
} from '../extensions/check.ts';
import { findJob, listFeatureChecks } from '../extensions/job.ts';
import { aboutAssumedClient } from '../formats/objectives.ts';
import type { Decision, Run } from '../formats/run-json.ts';
import { experimentChecks } from './checks/experiment.ts';
import { commonChecks } from './checks/index.ts';
import { listUsedAcceptances } from './objectives/acceptances.ts';
import { listUncheckedObjectives } from './objectives/limits.ts';

export function decideRun(checked: CheckedRun): Run {
  const { timeline, ...run } = checked;
  const decision = makeDecision(checked);
  return { ...run, outcome: getOutcome(decision), decision };
}

export function makeDecision(run: CheckedRun): Decision {
  const job = findJob(run);
  const ofExperiment = runChecks(experimentChecks, run);
  const common = runChecks([...commonChecks, ...listFeatureChecks('always')], run).map(showAsGap);
  const results = [...runChecks(job?.checks ?? [], run), ...common];
  // The expectations mostly repeat the checks of a job in other words, so they appear only if they stop a go.
  const decision = decide(
    job === undefined
      ? [...ofExperiment.map((each) => ({ ...each, isUnlisted: true })), ...results]
      : [...results, ...(results.some(isObjection) ? [] : ofExperiment.filter(isObjection))],
  );
  // The summary of an experiment has a row for its acceptances.
  if (job !== undefined) decision.notes.push(...describeAcceptances(run));
  if (job !== undefined && run.objectives?.isClientAssumed) decision.notes.push(aboutAssumedClient);
  decision.notChecked.unshift(...listUncheckedObjectives(run));
  return { job: job?.name ?? 'run', ...(job?.conclude?.(decision, run) ?? decision) };
}

/** An experiment shows no checklist beside its verdict, so its ✓ would seem to cover the check. */
const showAsGap = (result: CheckResult): CheckResult =>
  result.state === 'not-checked'
    ? { gaps: [{ subject: `"${result.title}"`, reason: result.finding }], ...result }
    : result;

const describeAcceptances = (run: CheckedRun): string[] =>
  listUsedAcceptances(run).map(({ why }) => `your project file accepts an exception: ${why}`);

/** What run.json stores for each state: as the verdict of a run, and in a row of its checklist. */
const stored = {
  held: { verdict: 'go', passed: true },
  broken: { verdict: 'no-go', passed: false },
  inconclusive: { verdict: 'inconclusive', passed: null },
  'not-checked': { verdict: 'go', passed: null },
} as const satisfies Record<State, unknown>;

/** A verdict of a job's own, such as "no change", passes unless it has reasons. */
function getOutcome({ verdict, reasons }: Decision): Outcome {
  if (verdict === stored.broken.verdict) return 'failed';
  return reasons.length === 0 ? 'passed' : 'inconclusive';
}

/** It claims only what was proved. */
export function decide(results: readonly CheckResult[]): Decision {
  const collect = (pick: (result: CheckResult) => readonly string[] | string | undefined) => [
    ...new Set(results.flatMap((result) => pick(result) ?? [])),
  ];
  const objections = results.filter(isObjection);
  const worst = objections.find(({ state }) => state === 'broken') ?? objections[0];
  const reasons = worst === undefined ? [] : collectReasons(results, worst.state);
  const doubts = worst?.state === 'broken' ? collectReasons(results, 'inconclusive') : [];
  const gaps = results.flatMap(({ gaps = [] }) => gaps);
  return {
    verdict: stored[worst?.state ?? 'held'].verdict,
    reasons: reasons.length > 0 ? reasons : objections.map(({ title, finding }) => `${title}: ${finding}`),
    ...(doubts.length > 0 && { doubts }),
    proved: collect((each) => (isObjection(each) ? [] : each.claims)),
    notChecked: [...new Map(gaps.map((gap) => [gap.subject, gap])).values()],
    notes: collect(({ notices }) => notices),
    advice: collect((each) =>
      each.state === worst?.state && each.reasons?.length !== 0 ? advise(each) : [],
    ),
    checklist: results
      .filter(({ isUnlisted }) => !isUnlisted)
      .map(({ id, title, state, finding }) => ({ id, title, passed: stored[state].passed, finding })),
  };
}

const advise = ({ state, advice, remedy }: CheckResult): string | undefined =>
  state === 'broken' ? advice : remedy && `${remedy}.`;

/** Each reason once. Those with the same cause become one: "A, and B, but the machine was busy". */
export function collectReasons(results: readonly CheckResult[], state: State): string[] {
  const all = results
    .filter((each) => each.state === state)
    .flatMap(({ finding, reasons = [finding], cause }) => reasons.map((text) => ({ text, cause })));
  const groups = Map.groupBy(all, ({ text, cause }) => JSON.stringify(cause ? { cause } : { text }));
  return Array.from(groups.values(), (same) => {
    const texts = [...new Set(same.map(({ text }) => text))].join(', and ');
    return same[0]!.cause ? `${texts}, but ${same[0]!.cause}` : texts;
  });
}
