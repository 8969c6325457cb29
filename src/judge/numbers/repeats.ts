/**
 * Repeats are runs of the same experiment, mode, Kafka version and settings. Their measurements are combined.
 */

import { formatRange, pluralize } from '../../base/text/words.ts';
import { formatStartPart, formatTime, type MeasuredTime } from '../../model/history/measures/outages.ts';
import type { Run } from '../formats/run-json.ts';
import { computeMedianInterval } from './median.ts';

interface Repeat {
  experiment: string;
  mode: string;
  kafkaVersion: string;
  set?: readonly string[] | undefined;
}

/** A key that all repeats of a run have in common. */
export function getRepeatKey({ experiment, mode, kafkaVersion, set = [] }: Repeat): string {
  return JSON.stringify([experiment, mode, kafkaVersion, ...set]);
}

/** Groups repeats, in the order of the first run of each group. */
export function groupRepeats<T extends Repeat>(results: readonly T[]): T[][] {
  return [...Map.groupBy(results, getRepeatKey).values()];
}

export type RecoveryStep = keyof Run['recovery'];

/** Steps that do not happen if the fault affects no leader. */
const optionalSteps: readonly RecoveryStep[] = ['detectedMs', 'electedMs', 'clientMs'];

/** When a run reached a recovery step: Infinity if it never did, null if recovery did not need the step. */
export function getRecoveryTime(
  { recovery }: Pick<Run, 'recovery'>,
  step: RecoveryStep,
): MeasuredTime | null {
  const ms = recovery[step];
  if (ms === null && recovery.firstAckMs !== null && optionalSteps.includes(step)) return null;
  return { ms: ms ?? Infinity, ongoing: false };
}

/** The median of several runs and its confidence interval (median.ts). */
export interface Spread {
  median: MeasuredTime;
  from: MeasuredTime;
  to: MeasuredTime;
  runs: number;
  /** The median of the node starts, which the other times leave out. */
  startMs?: number;
}

/** Ignores null. Returns undefined without any other value. */
export function computeSpread(measured: readonly (MeasuredTime | null)[]): Spread | undefined {
  const known = measured.filter((each) => each !== null);
  if (known.length === 0) return undefined;
  const { median, upper, from, to } = computeMedianInterval(known.map(({ ms }) => ms));
  // An ongoing outage may have become longer than every longer value, so all of those are lower bounds too.
  const ongoingFromMs = Math.min(...known.map(({ ms, ongoing }) => (ongoing ? ms : Infinity)));
  const createTime = (ms: number, largestPart = ms) => ({
    ms,
    ongoing: ms !== Infinity && largestPart >= ongoingFromMs,
  });
  const startMs = computeMedianInterval(known.map((each) => each.startMs ?? 0)).median;
  return {
    median: createTime(median, upper),
    from: createTime(from),
    to: createTime(to),
    runs: known.length,
    ...(startMs > 0 && { startMs }),
  };
}

/**
 * "8.4 s (8.1 to 8.6 s, 5 runs)"; "–" if nothing was measured.
 * @param nothing stands for 0 ms
 */
export function formatSpread(spread: Spread | undefined, nothing?: string): string {
  if (spread === undefined) return '–';
  const { median, around } = formatSpreadParts(spread, nothing);
  return `${median} (${around})${formatStartPart(spread)}`;
}

/** The median, its interval (empty if it has no length), and both the interval and the number of runs. */
export function formatSpreadParts(
  { median, from, to, runs }: Spread,
  nothing = '0 ms',
): { median: string; interval: string; around: string } {
  const middle = median.ms === 0 ? nothing : formatTime(median);
  const interval = from.ms === to.ms ? '' : formatRange(from, to, formatTime);
  const around = [interval, pluralize(runs, 'run')].filter((text) => text !== '').join(', ');
  return { median: middle, interval, around };
}

/** Adds up the findings of several runs; null if none found anything, and one does not know. */
export function sumFindings<T extends Record<string, number | null | undefined>>(
  safeties: readonly T[],
): Record<keyof T, number | null> {
  const add = (counts: readonly (number | null)[]) => {
    const sum = counts.reduce<number>((total, count) => total + (count ?? 0), 0);
    return sum === 0 && counts.includes(null) ? null : sum;
  };
  const names: (keyof T)[] = Object.keys(safeties[0] ?? {});
  const sums = names.map((name) => [name, add(safeties.map((each) => each[name] ?? null))]);
  return Object.fromEntries(sums);
}
