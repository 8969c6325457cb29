import { memoizeByObject } from '../../../base/memoize.ts';
import type { Run } from '../../formats/run-json.ts';
import {
  getOverBudgetMs,
  getThresholdMs,
  getUpperBound,
  isOutageOngoing,
  type Measure,
} from '../../numbers/measures.ts';
import { listMetrics, type Metric } from '../../numbers/metrics.ts';
import { getComparableValue, getStartMs } from '../../numbers/outage-parts.ts';
import { boundMachineDelay } from '../../verdicts/machine-delay.ts';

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
  /** Without `startMs`. Infinite if the run ended before a step of the recovery was reached. */
  value: number;
  /** The part of the outage that is the start of a node. */
  startMs?: number;
  /** The run ended before the outage did: the true value may be greater. */
  ongoing: boolean;
  /** The greatest possible value, if the test machine stalled and may have missed a longer outage. */
  max?: number;
  /** The smallest possible value, if the test machine or the budget may have prolonged it. */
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
    const addedMs = Math.max(boundMachineDelay(run, measure).totalMs, getOverBudgetMs(run, measure));
    const [min, startMs] = [Math.max(0, Math.ceil(value - addedMs)), getStartMs(run, measure)];
    const bounds = { ...(max > value && { max }), ...(min < value && { min }) };
    return [{ value, ongoing: false, ...bounds, ...(startMs > 0 && { startMs }) }];
  });
}
