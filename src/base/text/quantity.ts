/** Measured values with their units, and their bounds. */

import { once } from '../memoize.ts';
import { formatRate } from './bytes.ts';
import { formatDuration } from './words.ts';

export type Unit = 'ms' | 'bytes' | 'bytes/s';

/** "12.1 s", "67.1 MB", or "4,812" without a unit. */
export function formatQuantity(value: number, unit: Unit | undefined): string {
  if (unit === 'ms') return formatDuration(value);
  if (unit === 'bytes/s') return formatRate(value);
  return unit === 'bytes' ? `${grouped(value / 1e6)} MB` : grouped(value);
}

/** `toLocaleString` with options creates a new formatter for each number, which is slow. */
const getOneDecimal = once(() => new Intl.NumberFormat('en', { maximumFractionDigits: 1 }));
const getThreeDecimals = once(() => new Intl.NumberFormat('en', { maximumFractionDigits: 3 }));

/** Small numbers are often shares, so they keep three decimals. */
const grouped = (value: number) =>
  (Math.abs(value) < 10 ? getThreeDecimals() : getOneDecimal()).format(value);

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

/** The reverse of `boundOf`, for numbers. */
export function readBound(bound: string): Partial<Record<'equals' | 'atLeast' | 'atMost', number>> {
  const keys = { '=': 'equals', '≥': 'atLeast', '≤': 'atMost' };
  const parts = bound.split(' and ').map((part) => part.split(' '));
  return Object.fromEntries(parts.map(([sign, value]) => [keys[sign as keyof typeof keys], Number(value)]));
}

/** Whether a bound of `boundOf` has `atLeast`. */
export const hasMinimum = (bound: string): boolean => bound.includes('≥');

/** Whether a bound of `boundOf` has `atMost` or `equals`. */
export const hasMaximum = (bound: string): boolean => /[≤=]/.test(bound);
