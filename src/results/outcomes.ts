/** Outcomes of the runs of a suite, for all reports. */

import { explainReads, explainWrites } from '../compatibility/names.ts';
import type { Outcome } from '../history/checkers/checker.ts';
import { describeMachineLimit } from '../history/measures/load/samples.ts';
import { merge, toSpan } from '../history/measures/time.ts';
import type { Window } from '../history/measures/windows.ts';
import { formatBound, formatMeasure, isDuration } from '../text/quantity.ts';
import { pluralize } from '../text/words.ts';
import { describePipelineFailure } from './pipeline-failure.ts';
import type { Result } from './results.ts';
import type { Run } from './run-json.ts';

/** Worst first. */
export const outcomeOrder = ['failed', 'inconclusive', 'not run', 'passed'] as const;
export type AnyOutcome = (typeof outcomeOrder)[number];

interface Attempt {
  index: number;
  attempt: number;
}

type Variant = Pick<Result, 'mode' | 'kafkaVersion' | 'n' | 'attempt'> & {
  set?: readonly string[] | undefined;
};

/** "zk 3.9.2, broker:a=1, run 2, retry": distinguishes the runs of one experiment. */
export function nameVariant({ mode, kafkaVersion, set = [], n, attempt }: Variant): string {
  const repeat = [...(n > 1 ? [`run ${n}`] : []), ...(attempt > 1 ? ['retry'] : [])];
  return [`${mode} ${kafkaVersion}`, ...set, ...repeat].join(', ');
}

/** Whether a result is the last attempt of its run. Only the last attempt counts. */
export function isFinalAttempt({ index, attempt }: Attempt, all: readonly Attempt[]): boolean {
  return !all.some((other) => other.index === index && other.attempt > attempt);
}

export function getFinalResults<T extends Attempt>(results: readonly T[]): T[] {
  return results.filter((result) => isFinalAttempt(result, results));
}

/** Passed and failed runs. Only their measurements count. */
export function filterConclusive<T extends { outcome: AnyOutcome }>(results: readonly T[]): T[] {
  return results.filter(({ outcome }) => outcome === 'passed' || outcome === 'failed');
}

/** Counts each outcome that occurs, worst first. */
export function countOutcomes(
  results: readonly { outcome: AnyOutcome }[],
): { outcome: AnyOutcome; times: number }[] {
  return outcomeOrder
    .map((outcome) => ({ outcome, times: results.filter((each) => each.outcome === outcome).length }))
    .filter(({ times }) => times > 0);
}

/** `failed` if any run failed, `passed` if all passed, otherwise `inconclusive`. */
export function getSuiteOutcome(results: readonly Result[]): 'passed' | 'failed' | 'inconclusive' {
  const outcomes = getFinalResults(results).map(({ outcome }) => outcome);
  if (outcomes.includes('failed')) return 'failed';
  return outcomes.length > 0 && outcomes.every((outcome) => outcome === 'passed') ? 'passed' : 'inconclusive';
}

/** "74 passed, 2 inconclusive, 1 failed". */
export function formatOutcomeCounts(results: readonly Result[]): string {
  const counts = countOutcomes(getFinalResults(results)).toReversed();
  return counts.map(({ outcome, times }) => `${times} ${outcome}`).join(', ') || 'no runs';
}

/** Sorts by outcome, worst first, and then by the longest write outage. */
export function sortWorstFirst(results: readonly Result[]): Result[] {
  const getOutageMs = ({ run }: Result) => run?.produce.longestMs ?? -1;
  return results.toSorted(
    (a, b) =>
      outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome) || getOutageMs(b) - getOutageMs(a),
  );
}

/** Whether the test machine had no processor time left. */
export const isOverloaded = ({ harness }: { harness: Pick<Run['harness'], 'processors'> }) =>
  (harness.processors.busy ?? 0) >= 0.97;

/** Whether a broker could have copied its backlog of the load faster on another machine. */
export const isCatchUpLimited = ({ load }: Pick<Run, 'load'>): boolean =>
  load?.catchUps.some(({ wasMachineSaturated }) => wasMachineSaturated) ?? false;

/** Empty unless the test machine could not hold the load. */
export const explainMachineLimit = ({ load }: Pick<Run, 'load'>): string[] =>
  load?.machineLimit == null ? [] : [describeMachineLimit(load.requested.bytesPerSecond, load.machineLimit)];

/** Why a run did not pass, the reasons for its outcome first; empty if it passed. */
export function listReasons({
  outcome,
  expectations,
  errors,
  harness,
  decision,
  pipeline,
  load,
}: Pick<Run, 'outcome' | 'expectations' | 'errors' | 'harness' | 'decision' | 'pipeline' | 'load'>): {
  outcome: Outcome;
  reason: string;
}[] {
  if (outcome === 'passed') return [];
  if (decision !== undefined) return decision.reasons.map((reason) => ({ outcome, reason }));
  const { troubles, noiseBeforeFault, notes } = harness;
  const disturbance =
    notes.find(({ disturbs }) => disturbs)?.what ??
    (isOverloaded({ harness }) || isCatchUpLimited({ load })
      ? 'the CPUs of the test machine were saturated'
      : 'the measurement is not precise enough to decide whether the limit was met');
  // What broke the run off explains all that was not measured.
  const machineLimit = explainMachineLimit({ load });
  const isBrokenOff = troubles.some(({ task }) => task === 'environment') || machineLimit.length > 0;
  const notPassed = expectations.filter(
    ({ outcome }) => outcome === 'failed' || (outcome === 'inconclusive' && !isBrokenOff),
  );
  const reasons = [
    ...machineLimit.map((reason) => ({ outcome: 'inconclusive' as const, reason })),
    ...troubles.map(({ what }) => ({ outcome: 'inconclusive' as const, reason: what })),
    ...(noiseBeforeFault.length === 0
      ? []
      : [{ outcome: 'inconclusive' as const, reason: describeNoise(noiseBeforeFault) }]),
    ...notPassed.map((each) => {
      // Of a run without other problems: stalls of the test machine hide and prolong outages.
      const isInexact =
        each.outcome === 'inconclusive' &&
        each.measured !== null &&
        troubles.length + noiseBeforeFault.length === 0;
      return {
        outcome: each.outcome,
        reason: `${describeExpectation(each, errors, pipeline)}${isInexact ? `, but ${disturbance}` : ''}`,
      };
    }),
  ];
  return reasons.toSorted((a, b) => outcomeOrder.indexOf(a.outcome) - outcomeOrder.indexOf(b.outcome));
}

/** Outages of several partitions at the same time count once. */
function describeNoise(windows: readonly Window[]): string {
  const outages = merge(windows.map(toSpan));
  return `the test machine was too busy: ${pluralize(outages.length, 'outage')} before any fault`;
}

/**
 * "writes continue: measured 1.6 s, expected ≤ 1.0 s".
 * @param errors of the run, which can explain why an expected error is missing
 * @param pipeline of the run, which says how its guarantee was broken
 */
export function describeExpectation(
  { name, measure, bound, measured }: Run['expectations'][number],
  { CONNECTION_CLOSED: closed = 0 }: Run['errors'] = {},
  pipeline: Run['pipeline'] = null,
): string {
  const expected = `expected ${formatBound(measure, bound).replace(/^= /, '')}${explainReads(measure, bound)}${explainWrites(measure, bound)}`;
  if (measure === 'pipeline.violations') {
    if (measured === null) return `could not check whether ${name}`;
    return (pipeline && describePipelineFailure(pipeline)) ?? `expectation not met: ${name}`;
  }
  if (measured === null) return `${name}: not measured, ${expected}`;
  const error = /^errors\.(\w+)$/.exec(measure ?? '')?.[1];
  if (error === undefined) {
    // A duration needs no further name.
    const of = measure === undefined || isDuration(measure) ? '' : ` (${measure})`;
    return `${name}: measured ${formatMeasure(measure, measured)}${of}, ${expected}`;
  }
  // A busy broker can close its connections before it answers with the error.
  const instead =
    measured === 0 && closed > 0 ? `; ${closed} failed because the broker closed the connection` : '';
  return `${name}: ${pluralize(measured, 'write')} failed with ${error}, ${expected}${instead}`;
}

/** Says in one line why a run has its outcome; empty if it passed. */
export function explainOutcome({ reason, run }: Result): string {
  if (run === undefined) return reason ?? '';
  const reasons = listReasons(run).filter(({ outcome }) => outcome === run.outcome);
  return reasons.map((each) => each.reason).join('; ');
}
