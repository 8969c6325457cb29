/** Finds the step at which a measure became worse, between a good and a bad end. */

import { matchCells } from '../../judge/analysis/compare/cells.ts';
import { compareValues, judgeAll, runsNeeded, type Threshold } from '../../judge/analysis/compare/judge.ts';
import {
  getCommonThresholdMs,
  listComparedMeasures,
  listDurations,
  readValues,
} from '../../judge/analysis/compare/measures.ts';
import { findBrokenGuarantees } from '../../judge/analysis/compare/new-damage.ts';
import { findLongerOutage } from '../../judge/analysis/compare/usual-range.ts';
import type { Results } from '../../judge/formats/suite-json.ts';
import { isDuration, type Measure } from '../../judge/numbers/measures.ts';

/** One comparison at a time needs four runs on each side. */
export const firstRuns = runsNeeded(1);
/** If these cannot tell, the difference is too small for a search. */
export const mostRuns = 3 * firstRuns;

/** Both ends, and the points between them until the halves cannot be divided. */
export const countMostMeasured = (points: number): number => 2 + Math.ceil(Math.log2(points - 1));

export type Difference = 'worse' | 'same' | 'unclear';

/**
 * How a measure of HEAD differs from that of BASE; `worse` at once if HEAD broke a guarantee that BASE kept.
 */
export function compareMeasure(
  base: Results,
  head: Results,
  measure: Measure,
  threshold: Threshold,
): Difference {
  const [cell] = matchCells(base.results, head.results).both;
  if (cell === undefined) return 'unclear';
  if (findBrokenGuarantees(cell).length > 0) return 'worse';
  const outage = listDurations(cell.head).find((each) => each.measure === measure);
  if (outage && findLongerOutage(outage, { ...cell, hasChanged: true }, threshold)?.state === 'worse')
    return 'worse';
  const known = listComparedMeasures(cell.head).find((each) => each.measure === measure);
  const compared = known ?? { measure, label: measure, unit: isDuration(measure) ? 'ms' : 'times' };
  const thresholdMs = getCommonThresholdMs([...cell.base, ...cell.head], compared);
  const [before, after] = [cell.base, cell.head].map((runs) => readValues(runs, compared, thresholdMs));
  if (before!.length === 0 || after!.length === 0) return 'unclear';
  const [judged] = judgeAll([compareValues(compared, before!, after!, threshold)]).comparisons;
  if (judged!.verdict === 'worse') return 'worse';
  return judged!.verdict === 'inconclusive' ? 'unclear' : 'same';
}

export interface Bisection {
  /** Whether the last point is worse than the first at all. */
  isWorse: boolean;
  /** The position of the first bad point. */
  firstBad: number;
  /** The positions that were measured between the ends, in order. */
  steps: number[];
  /**
   * Positions that are neither clearly like the good end nor like the bad one. They count as what they are
   * nearer to.
   */
  unclear: number[];
}

/**
 * @param points the number of points; the first is good, and the last is bad
 * @param measure returns the results of a point with at least so many runs
 * @param compare of two points, the first of which should be better
 */
export async function bisect(
  points: number,
  measure: (point: number, runs: number) => Promise<Results>,
  compare: (base: Results, head: Results) => Difference,
): Promise<Bisection> {
  const last = points - 1;
  const found: Bisection = { isWorse: false, firstBad: last, steps: [], unclear: [] };
  for (let runs = firstRuns; runs <= mostRuns; runs += firstRuns) {
    const difference = compare(await measure(0, runs), await measure(last, runs));
    if (difference === 'worse') found.isWorse = true;
    if (difference !== 'unclear') break;
  }
  if (!found.isWorse) return found;

  /** Whether a point is worse than the good end, or not better than the bad one. */
  const isBad = async (point: number): Promise<boolean> => {
    for (let runs = firstRuns; ; runs += firstRuns) {
      const own = await measure(point, runs);
      const [good, bad] = [await measure(0, runs), await measure(last, runs)];
      const [fromGood, toBad] = [compare(good, own), compare(own, bad)];
      if (fromGood === 'worse' && toBad !== 'worse') return true;
      if (toBad === 'worse' && fromGood !== 'worse') return false;
      if (runs >= mostRuns || (fromGood === 'worse' && toBad === 'worse')) {
        found.unclear.push(point);
        return fromGood === 'worse';
      }
    }
  };
  let good = 0;
  while (found.firstBad - good > 1) {
    const middle = Math.floor((good + found.firstBad) / 2);
    found.steps.push(middle);
    if (await isBad(middle)) found.firstBad = middle;
    else good = middle;
  }
  return found;
}
