/** Measured values and their bounds with the unit that follows from the name of their measure. */
import { formatRate } from './bytes.ts';
import { formatDuration } from './words.ts';

/** Whether the numbers of a measure are milliseconds. */
export function isDuration(measure = ''): boolean {
  return /Ms$|(^|\.)latencyMs\.\w+\.(p50|p99|max)$/.test(measure);
}

/** "12.1 s", "67.1 MB", "4,812"; without a known measure, a number without a unit. */
export function formatMeasure(measure: string | undefined, value: number): string {
  if (isDuration(measure)) return formatDuration(value);
  if (/bytesPerSecond$/i.test(measure ?? '')) return formatRate(value);
  if (measure?.endsWith('Bytes')) return `${grouped(value / 1e6)} MB`;
  return grouped(value);
}

/** Small numbers are often shares, so they keep three decimals. */
const grouped = (value: number) =>
  value.toLocaleString('en', { maximumFractionDigits: Math.abs(value) < 10 ? 3 : 1 });

/** Turns a bound of run.json, such as "≤ 12145", into "≤ 12.1 s". */
export function formatBound(measure: string | undefined, bound: string): string {
  return bound.replaceAll(/-?\d+(\.\d+)?/g, (number) => formatMeasure(measure, Number(number)));
}

/** "≥ 1000 and ≤ 22020": a bound as run.json has it. */
export function boundOf({
  atLeast,
  atMost,
  equals,
}: {
  atLeast?: number | undefined;
  atMost?: number | string | undefined;
  equals?: number | undefined;
}): string {
  return [
    equals === undefined ? [] : `= ${equals}`,
    atLeast === undefined ? [] : `≥ ${atLeast}`,
    atMost === undefined ? [] : `≤ ${atMost}`,
  ]
    .flat()
    .join(' and ');
}

/** Whether a bound of `boundOf` has `atLeast`. */
export const hasMinimum = (bound: string): boolean => bound.includes('≥');

/** Whether a bound of `boundOf` has `atMost` or `equals`. */
export const hasMaximum = (bound: string): boolean => /[≤=]/.test(bound);
