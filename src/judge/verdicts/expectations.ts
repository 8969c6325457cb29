/**
 * Judges the expectations of an experiment: bounds of measures.
 *
 * Each measure has a lower and an upper bound for its true value. The expectation passed if all values
 * between them keep it, and failed if none does. Otherwise it is inconclusive, and says why (doubts.ts).
 * If a recovery step or a new controller never came, its time counts as infinite.
 */

import type { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { boundOf, hasMinimum } from '../../base/text/quantity.ts';
import type { Doubt } from '../formats/doubt.ts';
import type { storedExpectation } from '../formats/run-facts.ts';
import type { JudgedExpectation, MeasuredRun, Run, UndecidedRun } from '../formats/run-json.ts';
import { listFragileTopics } from '../numbers/fragile-topics.ts';
import {
  explainUnknownMeasure,
  getEarliestMs,
  getOverBudgetMs,
  getThresholdMs,
  getUpperBound,
  getValue,
  isNeverWhenNull,
} from '../numbers/measures.ts';
import { getStartMs, getValueWithoutStart } from '../numbers/outage-parts.ts';
import { doubtBreach, explainRange, findDisturbance } from './doubts.ts';

export type Expectation = z.output<typeof storedExpectation> & {
  /** It is a limit of the user for an outage. */
  isOutageLimit?: boolean;
};

/** @throws UsageError for an unknown measure, without a bound, or if no value can keep the bounds */
export function checkExpectation(expectation: Expectation): void {
  const { name, measure, atMost, atLeast, equals } = expectation;
  const unknown = explainUnknownMeasure(measure);
  if (unknown !== undefined) throw new UsageError(`expectation "${name}": ${unknown}`);
  const bounds = [atMost, atLeast, equals].filter((bound) => bound !== undefined);
  if (bounds.length === 0 || bounds.some((bound) => !Number.isFinite(bound))) {
    throw new UsageError(`expectation "${name}" has no limit: set atMost, atLeast or equals to a number`);
  }
  const [least, most] = [getMinimum(expectation), getMaximum(expectation)];
  if (least > most) {
    throw new UsageError(
      `expectation "${name}" can never pass: it requires at least ${least} and at most ${most}`,
    );
  }
}

/**
 * Judges all expectations by the numbers of a run.
 * @param options.isComplete whether the history reaches the end of the run
 */
export function judgeExpectations(
  expectations: readonly Expectation[],
  run: MeasuredRun,
  { isComplete = true }: { isComplete?: boolean } = {},
): Run['expectations'] {
  const disturbance = isComplete ? findDisturbance(run) : ({ kind: 'incomplete' } as const);
  return expectations.map((expectation) => {
    const { name, measure } = expectation;
    const [measured, startMs] = [getValue(run, measure), getStartMs(run, measure)];
    const verdict = judgeValue(run, expectation, disturbance);
    const judged =
      typeof verdict === 'string'
        ? { outcome: verdict }
        : { outcome: 'inconclusive' as const, doubt: verdict };
    return {
      name,
      measure,
      bound: boundOf(expectation),
      measured,
      ...(startMs > 0 && { startMs }),
      ...judged,
    };
  });
}

/** @param disturbance excuses a broken bound, unless no machine could have kept it */
function judgeValue(
  run: MeasuredRun,
  expectation: Expectation,
  disturbance: Doubt | undefined,
): 'passed' | 'failed' | Doubt {
  const { measure } = expectation;
  const value = getValueWithoutStart(run, measure);
  const [least, most] = getRange(run, expectation, value);
  const bounds = widenToThreshold(expectation, run);
  // A lower bound proves that a fault took effect, and the start of a node counts towards it.
  const [minimum, maximum] = [getMinimum(bounds) - getStartMs(run, measure), getMaximum(bounds)];
  if (least > maximum || most < minimum)
    return doubtBreach(run, { measure, least, maximum }, disturbance) ?? 'failed';
  if (most > maximum || least < minimum)
    return (value === null ? undefined : disturbance) ?? explainRange(run, measure);
  return least - getOverBudgetMs(run, measure) >= minimum ? 'passed' : { kind: 'over-budget' };
}

/**
 * Raises `atMost` to the shortest outage that the run can notice. But a probe that wrote too rarely for the
 * user's limit has proved nothing.
 */
function widenToThreshold(expectation: Expectation, run: MeasuredRun): Expectation {
  const { atMost, measure, isOutageLimit } = expectation;
  if (!atMost || (isOutageLimit && measure === 'produce.longestMs')) return expectation;
  return { ...expectation, atMost: Math.max(atMost, getThresholdMs(run, measure)) };
}

const getMinimum = ({ atLeast = -Infinity, equals = -Infinity }: Expectation) => Math.max(atLeast, equals);
const getMaximum = ({ atMost = Infinity, equals = Infinity }: Expectation) => Math.min(atMost, equals);

/** After longer stalls, "no outage" would mean nothing: Kafka replaces a dead broker within seconds. */
const maxToleratedStallMs = 3_000;

/**
 * Returns the smallest and the largest possible value of a measure. For "no outage" (a bound of 0), outages
 * that a short stall of the test machine may have hidden do not count.
 */
function getRange(run: MeasuredRun, expectation: Expectation, measured: number | null): [number, number] {
  const { measure } = expectation;
  if (measured === null) {
    return [isNeverWhenNull(run, measure) ? getEarliestMs(run, measure) : -Infinity, Infinity];
  }
  const most = Math.max(getUpperBound(run, measure, measured), getThresholdMs(run, measure));
  const isTolerated = getMaximum(expectation) === 0 && most <= maxToleratedStallMs;
  return [measured, isTolerated ? measured : most];
}

/**
 * An id that stays the same if the expectation gets another name or limit, such as `produce.longestMs:max`.
 * @returns undefined for the results of early versions, which did not store the measure
 */
export function identifyExpectation(expectation: JudgedExpectation, run: UndecidedRun): string | undefined {
  if (expectation.measure === undefined) return undefined;
  const getKey = ({ measure, bound }: JudgedExpectation): string =>
    `${measure}:${hasMinimum(bound) ? 'min' : 'max'}`;
  const key = getKey(expectation);
  const same = run.expectations.filter((each) => getKey(each) === key);
  const position = same.indexOf(expectation);
  // Each fragile topic has an expectation, after those of the experiment.
  const fragile =
    expectation.measure === 'topics.unwritable' && listFragileTopics(run).at(position - same.length);
  if (fragile) return `${key}:${fragile.topic}`;
  return position === 0 ? key : `${key}:${position + 1}`;
}
