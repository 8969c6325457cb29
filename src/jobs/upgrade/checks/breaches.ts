/** The outages of a rehearsal that are over their limits, each judged as if it were the only one. */

import { sum } from 'd3-array';
import type { Doubt } from '../../../judge/formats/doubt.ts';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import { findAvailability, listWindows, type Measure } from '../../../judge/numbers/measures.ts';
import { judgeExpectations } from '../../../judge/verdicts/expectations.ts';
import { expectLimits } from '../../../judge/verdicts/objectives/expectations.ts';
import { sumOutages, type Window } from '../../../model/history/measures/windows.ts';

export interface Breach {
  measure: Measure;
  /** Missing for a measure that has only one value for the whole run. */
  window: Window | undefined;
  /** The test machine can have caused it. Any other breach is a No-go. */
  isDisturbed: boolean;
}

const ofMachine: readonly Doubt['kind'][] = ['disturbed', 'noise', 'saturated', 'prolonged'];

export const listOutageLimits = (run: MeasuredRun): ReturnType<typeof expectLimits> =>
  expectLimits(run).filter(({ isOutageLimit }) => isOutageLimit);

export function listBreaches(run: MeasuredRun): Breach[] {
  return listOutageLimits(run).flatMap((limit) => {
    const { measure, atMost } = limit;
    const windows = findAvailability(run, measure)
      ? listWindows(run, measure).filter(({ atMostMs }) => atMostMs > atMost)
      : [undefined];
    return windows.flatMap((window) => {
      const alone = filterOutages(run, measure, (each) => each === window);
      const { outcome, measured, doubt } = judgeExpectations([limit], alone)[0]!;
      const isDisturbed = (measured ?? 0) > atMost && ofMachine.some((kind) => kind === doubt?.kind);
      return outcome === 'failed' || isDisturbed ? [{ measure, window, isDisturbed }] : [];
    });
  });
}

/** @returns the run as if this measure had had no other outages */
export function filterOutages(
  run: MeasuredRun,
  measure: Measure,
  isKept: (window: Window) => boolean,
): MeasuredRun {
  const availability = findAvailability(run, measure);
  if (!availability || listWindows(run, measure).every(isKept)) return run;
  const partitions = availability.partitions.map((partition) => {
    if (partition.longestMs === null) return partition;
    const windows = partition.windows.filter(isKept);
    const lengthsMs = windows.map(({ atMostMs }) => atMostMs);
    return { ...partition, windows, longestMs: Math.max(0, ...lengthsMs), unavailableMs: sum(lengthsMs) };
  });
  const totals = availability.longestMs !== null && {
    longestMs: Math.max(...partitions.map(({ longestMs }) => longestMs ?? 0)),
    unavailableMs: sumOutages(partitions),
  };
  return replaceAt(run, measure.split('.').slice(0, -1), { ...availability, partitions, ...totals });
}

const replaceAt = <T>(within: T, [key, ...deeper]: readonly string[], value: unknown): T =>
  key === undefined
    ? (value as T)
    : { ...within, [key]: replaceAt((within as Record<string, unknown>)[key], deeper, value) };
