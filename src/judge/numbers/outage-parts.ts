/**
 * The two parts of an outage: the start of a node (node-starts.ts), and the rest. Limits, comparisons and
 * trends use the rest, and reports show both.
 */

import { max, sum } from 'd3-array';
import { getLongestOutage } from '../../model/history/measures/outages.ts';
import { merge, overlap, toSpan } from '../../model/history/measures/time.ts';
import { sumOutages, type Window } from '../../model/history/measures/windows.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import {
  findAvailability,
  getReportedValue,
  getValue,
  isNeverWhenNull,
  isTotal,
  listWindows,
  type Measure,
} from './measures.ts';
import { isOutage } from './metrics.ts';

/** @returns the part of a measure that is the start of a node, in ms; 0 if the measure is no outage */
export function getStartMs(run: MeasuredRun, measure: Measure): number {
  const availability = findAvailability(run, measure);
  if (availability)
    return isTotal(measure)
      ? sumStartsMs(listWindows(run, measure))
      : (getLongestOutage(availability)?.startMs ?? 0);
  const { ms = 0, startMs = 0 } = getLongestOutage(run.produce) ?? {};
  if (startMs === 0 || !isOutage(run, measure)) return 0;
  // It has no windows. It has waited for the node as far as it outlasted Kafka's own part of the outage.
  return Math.min(startMs, Math.max(0, (getValue(run, measure) ?? 0) - ms));
}

/** Partitions that are unavailable at the same time wait for the same start. */
const sumStartsMs = (windows: readonly Window[]): number =>
  sum(merge(windows.map(toSpan)), (span) =>
    max(windows, (window) => (overlap(span, toSpan(window)) ? window.startMs : 0)),
  );

/** @returns null if the value is unknown */
export function getValueWithoutStart(run: MeasuredRun, measure: Measure): number | null {
  const value = getValue(run, measure);
  return value && value - getStartMs(run, measure);
}

/**
 * Returns the value without the start of a node: Infinity if the measure waits for an event that never came,
 * and null if the value is unknown.
 * @param thresholdMs outages up to this length do not count: a run that is compared with this one cannot
 *   notice them
 */
export function getComparableValue(run: MeasuredRun, measure: Measure, thresholdMs = 0): number | null {
  const value = getReportedValue(run, measure);
  if (value === null) return isNeverWhenNull(run, measure) ? Infinity : null;
  const [availability, startMs] = [findAvailability(run, measure), getStartMs(run, measure)];
  if (!availability || availability.thresholdMs >= thresholdMs) return value - startMs;
  if (isTotal(measure)) return Math.max(0, sumOutages(availability.partitions, thresholdMs) - startMs);
  return value > thresholdMs ? value - startMs : 0;
}
