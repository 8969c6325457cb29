/**
 * How often the gate is wrong, counted on the stored runs. Each case is a baseline of one run, tonight's run,
 * and a repetition if the gate asks for one: three different runs of the same setup. A case is held out if
 * tonight's run was not known when the rules were chosen.
 */

import { join } from 'node:path';
import { variedByChance } from '../../src/base/compatibility/names.ts';
import { compareFolders, defaultThreshold, listWorse } from '../../src/judge/analysis/compare/compare.ts';
import { listOutages } from '../../src/judge/analysis/compare/measures.ts';
import { findLongerOutage } from '../../src/judge/analysis/compare/usual-range.ts';
import { needsRepetition } from '../../src/judge/analysis/gate/gate.ts';
import { emptyBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import { getIdentity } from '../../src/judge/results/identity.ts';
import { getValue } from '../../src/judge/results/measures.ts';
import { filterConclusive, isTooSlowForBaseline } from '../../src/judge/results/outcomes.ts';
import { findSuites, readResults, removeCopies } from '../../src/judge/results/read-results.ts';
import { getRepeatKey } from '../../src/judge/results/repeats.ts';
import type { Result, Results } from '../../src/judge/results/results.ts';
import { listWorsenedOf } from '../../src/reports/compare/worsened.ts';
import { withValue } from '../judge/analysis/gate/worsen.ts';

const reference = join(import.meta.dirname, '../../results/reference');
/**
 * The rules were chosen with the runs before this time. Move it whenever you change them after looking at
 * runs.
 */
const rulesFixedAt = '2026-12-28T04:51';
/** The earlier runs of these experiments show a defect that is fixed: see results/reference/README.md. */
const fixedAt: Record<string, string> = {
  'wrong-certificate': '2026-12-28T03:50',
  'pause-leader-briefly': '2026-12-28T05:50',
  'starved-leader': '2026-12-28T05:10',
  'expired-certificate-of-broker': '2026-12-28T05:10',
};
const runsPerNight = 130;
/** Otherwise, the setup with 40 runs would take nearly all the time. */
const mostRunsPerSetup = 8;

export async function benchGate(_repeats: number, which = 'held-out'): Promise<boolean> {
  const all = findSuites(reference).flatMap((folder) => filterConclusive(readResults(folder).results));
  const runs = removeCopies(all)
    .filter(({ experiment, run }) => run!.startedAt >= (fixedAt[experiment] ?? ''))
    .filter((result) => which !== 'tuning' || !isHeldOut(result));
  const reliable = runs.filter(({ run }) => !isTooSlowForBaseline(run!));
  const setups = [...Map.groupBy(reliable, describeSetup).values()]
    .filter((same) => same.length > 1 && (which === 'tuning' || same.some(isHeldOut)))
    .filter(({ length }) => which !== 'tuning' || length > 2)
    .map((same) =>
      same.toSorted((a, b) => Number(isHeldOut(b)) - Number(isHeldOut(a))).slice(0, mostRunsPerSetup),
    );
  console.log(`${which}: ${setups.flat().length} runs of ${setups.length} setups`);
  console.table({
    'without a repetition': countFalseAlarms(setups, 2),
    'with a repetition': countFalseAlarms(setups, 3),
  });
  console.table(countDetections(setups));
  return true;
}

/** Experiments were edited over time, which shows in their faults, their workload or their expectations. */
function describeSetup(result: Result): string {
  const { workload, faults, expectations, cluster } = result.run!;
  return JSON.stringify([
    ...[getRepeatKey(result), getIdentity(result.run!), workload.probeTimeoutMs, workload.partitions],
    ...[cluster.nodes.length, faults.map(({ kind }) => kind), expectations.map(({ measure }) => measure)],
  ]);
}

/** All ordered selections of `size` different runs. */
const arrange = (runs: readonly Result[], size: number): Result[][] =>
  size === 0
    ? [[]]
    : runs.flatMap((run, i) => arrange(runs.toSpliced(i, 1), size - 1).map((rest) => [run, ...rest]));

const isHeldOut = ({ run }: Result): boolean => run!.startedAt >= rulesFixedAt;

/** A setup with only two runs has no repetition. Its second run stands in for one, and so always agrees. */
function listCases(runs: readonly Result[], size: number): Result[][] {
  const cases =
    runs.length >= size
      ? arrange(runs, size)
      : arrange(runs, 2).map(([base, tonight]) => [
          base!,
          tonight!,
          { ...tonight!, run: { ...tonight!.run! } },
        ]);
  return cases.filter(([, tonight]) => isHeldOut(tonight!) || !runs.some(isHeldOut));
}

const asSuite = (...results: Result[]): Results => ({
  ...emptyBaseline,
  isGated: results.length > 1,
  results: results.map((result, index) => ({ ...result, index, isRepetition: index > 0 })),
});
const mean = (values: readonly number[]) => values.reduce((a, b) => a + b, 0) / values.length;
const formatShare = (share: number) => `${(100 * share).toFixed(1)} %`;

/** Each setup has the same weight, as in a night. */
function countFalseAlarms(setups: readonly Result[][], size: number) {
  const alarms = new Set<string>();
  const judge = ([base, tonight, repetition]: Result[]) => {
    const isRepeated = needsRepetition(asSuite(base!), asSuite(tonight!), tonight!);
    const night = isRepeated && repetition ? asSuite(tonight!, repetition) : asSuite(tonight!);
    const [cell] = compareFolders(asSuite(base!), night).cells;
    const isRed = listWorse(cell!).length > 0;
    if (isRed) alarms.add(`${base!.experiment} ${base!.mode}: ${listWorsenedOf(cell!).join('; ')}`);
    return { isRed, isRepeated };
  };
  const cases = setups.map((runs) => listCases(runs, size).map(judge));
  const getShare = (key: 'isRed' | 'isRepeated') =>
    mean(cases.map((own) => mean(own.map((each) => Number(each[key])))));
  console.log(`False alarms with ${size} runs:`, [...alarms]);
  return {
    setups: cases.length,
    cases: cases.flat().length,
    red: cases.flat().filter(({ isRed }) => isRed).length,
    'looked worse': formatShare(getShare('isRepeated')),
    'red nights': formatShare(1 - (1 - getShare('isRed')) ** runsPerNight),
  };
}

const lengthen = (ms: number) => Math.max(1.5 * ms, ms + 3_000);

/**
 * Makes one outage 50 % and at least 3 s longer, in tonight's run and in its repetition: longer than in the
 * baseline, or longer than it was in each of the two runs. The second is harder, because chance can cancel a
 * part of it.
 */
function countDetections(setups: readonly Result[][]) {
  const cases = setups.flatMap((runs) =>
    listCases(runs, 3).flatMap(([base, ...later]) =>
      listOutages([base!.run!]).flatMap((metric) => {
        const read = ({ run }: Result) => getValue(run!, metric.measure);
        const values = [base!, ...later].map(read);
        if (values.includes(null) || values.every((ms) => ms === 0)) return [];
        const isFound = (from: (result: Result) => Result) => {
          const longer = later.map((each) =>
            withValue(each.run!, metric.measure, lengthen(read(from(each))!)),
          );
          return (
            findLongerOutage(
              metric,
              { base: [base!.run!], head: longer, hasChanged: false },
              defaultThreshold,
            )?.state === 'worse'
          );
        };
        const isRandom = base!.run!.variesByChance ?? variedByChance(base!.experiment);
        const kind = metric.chanceMs || isRandom ? 'varies by chance' : metric.measure.split('.')[0]!;
        return { runs, kind, found: [isFound(() => base!), isFound((each) => each)] };
      }),
    ),
  );
  const summarize = (own: typeof cases) => {
    const bySetup = [...Map.groupBy(own, ({ runs }) => runs).values()];
    const getShare = (i: number) =>
      formatShare(mean(bySetup.map((same) => mean(same.map(({ found }) => Number(found[i]))))));
    return {
      setups: bySetup.length,
      cases: own.length,
      'than the baseline': getShare(0),
      'than itself': getShare(1),
    };
  };
  const byKind = Map.groupBy(cases, ({ kind }) => kind);
  byKind.set(
    'all that do not vary',
    cases.filter(({ kind }) => kind !== 'varies by chance'),
  );
  return Object.fromEntries(Array.from(byKind, ([kind, own]) => [kind, summarize(own)]));
}
