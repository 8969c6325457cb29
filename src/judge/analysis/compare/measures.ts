import { memoizeByObject } from '../../../base/memoize.ts';
import type { Run } from '../../formats/run-json.ts';
import {
  getComparableValue,
  getLowerBound,
  getThresholdMs,
  getUpperBound,
  isOutageOngoing,
  type Measure,
} from '../../numbers/measures.ts';
import { listMetrics, type Metric } from '../../numbers/metrics.ts';

/** A metric, or the outcome of the runs. */
export type ComparedMeasure = Omit<Metric, 'measure'> & { measure: Measure | 'outcome' };

const failedRuns: ComparedMeasure = { measure: 'outcome', label: 'failed runs', unit: 'times' };

/** A baseline compares each of its runs with many nights. */
const getMetrics = memoizeByObject(listMetrics);

/** @param earlier an error that only these runs have is compared, too */
function collectMetrics(runs: readonly Run[], earlier: readonly Run[]): Metric[] {
  const errors = earlier.flatMap(getMetrics).filter(({ role }) => role === 'error');
  const all = [...runs.flatMap(getMetrics), ...errors];
  return [...new Map(all.map((metric) => [metric.measure, metric])).values()];
}

/** Guarantees need no test, and each further test makes it harder to find a difference in the others. */
export const listComparedMeasures = (
  runs: readonly Run[],
  earlier: readonly Run[] = [],
): ComparedMeasure[] => [
  ...collectMetrics(runs, earlier).filter(({ role }) => role !== 'guarantee'),
  failedRuns,
];

/** The outages, the errors and the recovery: the gate judges them by their usual range. */
export const listDurations = (runs: readonly Run[], earlier: readonly Run[] = []): Metric[] =>
  collectMetrics(runs, earlier).filter(({ role }) => role !== undefined && role !== 'guarantee');

/** The shortest outage that each of the runs can notice, in ms. A busy machine probes less often. */
export function getCommonThresholdMs(runs: readonly Run[], { measure }: ComparedMeasure): number {
  return measure === 'outcome' ? 0 : Math.max(0, ...runs.map((run) => getThresholdMs(run, measure)));
}

/** What one run measured. */
export interface MeasuredValue {
  /** Infinite if the run ended before a step of the recovery was reached. */
  value: number;
  /** The run ended before the outage did: the true value may be greater. */
  ongoing: boolean;
  /** The greatest possible value, if the test machine stalled and may have missed a longer outage. */
  max?: number;
  /** The smallest possible value, if a stall or the budget may have prolonged the outage. */
  min?: number;
}

/**
 * The values of the runs that measured it. For the outcome, 1 is a failed run.
 * @param thresholdMs outages up to this length do not count
 */
export function readValues(
  runs: readonly Run[],
  { measure }: ComparedMeasure,
  thresholdMs = 0,
): MeasuredValue[] {
  if (measure === 'outcome') {
    return runs.map(({ outcome }) => ({ value: outcome === 'failed' ? 1 : 0, ongoing: false }));
  }
  return runs.flatMap((run): MeasuredValue[] => {
    const value = getComparableValue(run, measure, thresholdMs);
    if (value === null) return [];
    if (value === Infinity || isOutageOngoing(run, measure)) return [{ value, ongoing: true }];
    const max = getUpperBound(run, measure, value);
    const min = Math.ceil(getLowerBound(run, measure, value));
    return [{ value, ongoing: false, ...(max > value && { max }), ...(min < value && { min }) }];
  });
}
