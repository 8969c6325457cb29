/**
 * The baseline: the recent runs of each experiment that show what is usual. A regression never joins it by
 * waiting.
 */

import type { Run } from '../../formats/run-json.ts';
import type { Result, Results } from '../../formats/suite-json.ts';
import { getIdentity, listSetup } from '../../numbers/identity.ts';
import { getRepeatKey } from '../../numbers/repeats.ts';
import { filterConclusive, getFinalResults, isTooSlowForBaseline } from '../../verdicts/outcomes.ts';
import { type ComparedCell, compareFolders, listOverallWorse, listWorse } from '../compare/compare.ts';
import { getInputRate, hasFallenBehind } from '../compare/input-rate.ts';
import { hasFailed, listFailed, listViolated } from '../compare/new-damage.ts';
import { againstChance, anchorNights } from '../compare/usual-range.ts';

export const keptNights = againstChance.earlierRuns;

/** @returns the baseline for the night after `night` */
export function advanceBaseline(baseline: Results, night: Results): Results {
  const compared = compareFolders(baseline, night);
  const isOverallWorse = listOverallWorse(compared).length > 0;
  const byRun = new Map([...baseline.results, ...night.results].map((result) => [result.run, result]));
  const findResults = (runs: readonly Run[]): Result[] => runs.map((run) => byRun.get(run)!);

  const cells = [...compared.cells, ...compared.newCells];
  // Some experiments overload a small machine every night. Without such runs, they would never be compared.
  const hasCalmerRun = (run: Run, { cell: { base, head } }: ComparedCell): boolean =>
    isTooSlowForBaseline(run) &&
    findResults([...base, ...head]).some(
      (other) => !isTooSlowForBaseline(other.run!) && describeSetup(other) === describeSetup(byRun.get(run)!),
    );
  const explain = (run: Run, each: ComparedCell): string | undefined => {
    if (each.isAccepted) return undefined;
    return hasCalmerRun(run, each)
      ? 'the test machine was overloaded'
      : explainExclusion(run, each, isOverallWorse);
  };
  const reasons = new Map(cells.flatMap((each) => each.cell.head.map((run) => [run, explain(run, each)])));

  const advanced = cells.flatMap((each) => {
    const earlier = findResults(each.cell.base);
    const latest = findResults(each.cell.head.filter((run) => reasons.get(run) === undefined));
    if (latest.length === 0) return earlier;
    const isReplaced = each.isAccepted && hasGrown(each);
    const isKept = (result: Result) => !isReplaced && isStillUsual(result, latest);
    const all = [...earlier.filter(isKept).map(dropConfiguration), ...latest];
    return all.toSpliced(anchorNights * latest.length, all.length - keptNights * latest.length);
  });
  const unmatched = [...compared.onlyBase, ...compared.differing.map(({ base }) => base)];
  const untouched = findResults(unmatched.flatMap(({ base }) => base));
  const results = [...untouched, ...advanced].map((result, index) => ({ ...result, index, attempt: 1 }));
  const { what, startedAt, seed, parallel } = night;
  return { what, startedAt, seed, parallel, results, excluded: listExcluded(baseline, night, reasons) };
}

/** A red run is remembered until its experiment has a newer conclusive one, so that a fix shows. */
function listExcluded(
  { excluded = [] }: Results,
  night: Results,
  reasons: ReadonlyMap<Run, string | undefined>,
): Results['excluded'] {
  const final = getFinalResults(night.results);
  const older = excluded.filter(({ experiment, mode, run }) =>
    (run ? filterConclusive(final) : final).every(
      (each) => each.experiment !== experiment || each.mode !== mode,
    ),
  );
  const newer = final.flatMap(({ run, ...result }) => {
    if (run === undefined || !reasons.has(run)) return { ...result, why: result.outcome };
    const why = reasons.get(run);
    return why === undefined ? [] : { ...dropConfiguration({ ...result, run }), why };
  });
  return [...older, ...newer].map((result, index) => ({ ...result, index, attempt: 1 }));
}

/** `--accept-worse all` should not cost the other experiments their baseline. */
const hasGrown = ({ comparisons }: ComparedCell): boolean =>
  comparisons.some(
    ({ verdict, measure, difference, margin }) =>
      verdict === 'worse' || (measure.role !== undefined && difference.value >= margin),
  );

/** @returns undefined if the run may join the baseline */
function explainExclusion(run: Run, compared: ComparedCell, isOverallWorse: boolean): string | undefined {
  const { cell, longerOutages, newFailures } = compared;
  // Otherwise, a failure by chance would excuse a real one in the next night.
  const failure = newFailures.find((check) => hasFailed(run, check));
  if (failure) return `${failure.error ? 'a new kind of error' : 'failed'}, and not accepted`;
  if (listWorse(compared).length > 0) return 'worse, and not accepted';
  if (hasFallenBehind(run, cell)) return "the service could not handle the baseline's input rate";
  if (longerOutages.some(({ state }) => state !== 'erratic')) return 'an unusually long outage';
  return isOverallWorse ? 'most outages of that night were longer' : undefined;
}

/**
 * An earlier run is outdated if the setup has changed, if it has a defect that is fixed now, or if it only
 * stood in for a run on a calm machine.
 */
function isStillUsual(earlier: Result, latest: readonly Result[]): boolean {
  const runs = latest.map(({ run }) => run!);
  const violated = runs.flatMap(listViolated).map(({ measure }) => measure);
  return (
    describeSetup(earlier) === describeSetup(latest[0]!) &&
    (!isTooSlowForBaseline(earlier.run!) || runs.every(isTooSlowForBaseline)) &&
    listFailed([earlier.run!]).every((check) => runs.some((run) => hasFailed(run, check))) &&
    listViolated(earlier.run!).every(({ measure }) => violated.includes(measure))
  );
}

function describeSetup(result: Result): string {
  const run = result.run!;
  return JSON.stringify([getRepeatKey(result), getIdentity(run), listSetup(run), getInputRate(run)]);
}

/** The configuration is the largest part of a run, and only the newest one is compared. */
function dropConfiguration(result: Result): Result {
  const { cluster } = result.run!;
  if (Object.keys(cluster.effectiveConfig).length === 0) return result;
  return { ...result, run: { ...result.run!, cluster: { ...cluster, effectiveConfig: {} } } };
}
