/** The outages of an upgrade, by the time in which they began. */

import { sum } from 'd3-array';
import { formatDuration, formatRange } from '../../../base/text/words.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';

/** The true value lies between the two. */
export interface Bounds {
  atLeast: number;
  atMost: number;
}

/** Milliseconds since the run began. */
export interface Span {
  fromMs: number;
  toMs: number;
}

export interface Unavailability {
  /** The longest outage of a partition; null if there was none. */
  longest: Window | null;
  /** How long at least one partition was unavailable. */
  totalMs: Bounds;
  /** When at least one partition may have been unavailable, in order. */
  spans: Span[];
}

export interface Outages {
  writes: Unavailability;
  /** null without a consumer. */
  reads: Unavailability | null;
}

/** "3", "3 to 5", "0.9 to 1.2 s". */
export function formatBounds({ atLeast, atMost }: Bounds, format: (value: number) => string): string {
  return formatRange(atLeast, atMost, format);
}

/** "0.9 to 1.2 s", "≥ 12.0 s" for an ongoing outage. */
export function formatWindow({ atLeastMs, atMostMs, ongoing }: Window): string {
  if (ongoing) return `≥ ${formatDuration(atMostMs)}`;
  return formatBounds({ atLeast: atLeastMs, atMost: atMostMs }, formatDuration);
}

/** "none", "0.9 to 1.2 s", "0.9 to 1.2 s (total 1.3 to 1.9 s)". */
export function formatUnavailability({ longest, totalMs, spans }: Unavailability): string {
  if (longest === null) return 'none';
  const isTotal = spans.length === 1 && totalMs.atMost === longest.atMostMs;
  return `${formatWindow(longest)}${isTotal ? '' : ` (total ${formatBounds(totalMs, formatDuration)})`}`;
}

/** A window starts with the last success. The outage began when the next one was due, an interval later. */
export function getStart({ fromMs }: Window, { workload }: MeasuredRun): number {
  return fromMs + workload.intervalMs;
}

/** Early runs measured reads by their consumer group only. */
export const getReads = ({ consume, groups }: MeasuredRun): MeasuredRun['consume'] =>
  consume ?? groups.kafkajs ?? null;

export function measureOutages(run: MeasuredRun, isIncluded: (window: Window) => boolean): Outages {
  const reads = getReads(run);
  return {
    writes: measureUnavailability(run.produce, isIncluded),
    reads: reads === null ? null : measureUnavailability(reads, isIncluded),
  };
}

export function measureUnavailability(
  { partitions }: Pick<MeasuredRun['produce'], 'partitions'>,
  isIncluded: (window: Window) => boolean,
): Unavailability {
  const outages = partitions
    .flatMap(({ partition, windows }) => windows.filter(isIncluded).map((window) => ({ partition, window })))
    .toSorted((a, b) => a.window.fromMs - b.window.fromMs);
  // Outages that overlap, directly or through others, form one group.
  const groups: (Span & { outages: typeof outages })[] = [];
  for (const outage of outages) {
    const { fromMs, atMostMs } = outage.window;
    const last = groups.at(-1);
    if (last === undefined || fromMs > last.toMs) {
      groups.push({ fromMs, toMs: fromMs + atMostMs, outages: [outage] });
    } else {
      last.outages.push(outage);
      last.toMs = Math.max(last.toMs, fromMs + atMostMs);
    }
  }
  return {
    longest: findLongest(outages.map(({ window }) => window)),
    totalMs: {
      // The proven times of two partitions may overlap, so only those of one partition add up.
      atLeast: sumMs(
        groups.map((group) => {
          const byPartition = Map.groupBy(group.outages, ({ partition }) => partition);
          return Math.max(
            ...[...byPartition.values()].map((own) => sumMs(own.map(({ window }) => window.atLeastMs))),
          );
        }),
      ),
      atMost: sumMs(groups.map(({ fromMs, toMs }) => toMs - fromMs)),
    },
    spans: groups.map(({ fromMs, toMs }) => ({ fromMs, toMs })),
  };
}

export function findLongestOutage({ partitions }: Pick<MeasuredRun['produce'], 'partitions'>): Window | null {
  return findLongest(partitions.flatMap(({ windows }) => windows));
}

export function findLongest(windows: readonly Window[]): Window | null {
  return windows.toSorted((a, b) => b.atMostMs - a.atMostMs)[0] ?? null;
}

/** Rounded to microseconds, which removes errors of binary fractions. */
const sumMs = (times: readonly number[]): number => Math.round(sum(times) * 1_000) / 1_000;
