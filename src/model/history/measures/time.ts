/**
 * Converts nanoseconds, the unit of histories, to milliseconds, the unit of results. Results have whole
 * microseconds. The caller chooses the direction of rounding, so that rounding never tightens a bound.
 */
import type { Entry } from '../entry.ts';

export const nsPerMs = 1_000_000;
const nsPerUs = 1_000;

/** When an operation was completed, or an event happened. */
export function getCompletedNs(entry: Entry): number {
  return entry.type === 'event' ? entry.timeNs : entry.completedNs;
}

/** Nanoseconds to milliseconds with at most three decimals, rounded down. */
export function floorMs(ns: number): number {
  return Math.floor(ns / nsPerUs) / 1_000;
}

/** Nanoseconds to milliseconds with at most three decimals, rounded up. */
export function ceilMs(ns: number): number {
  return Math.ceil(ns / nsPerUs) / 1_000;
}

/** A period in nanoseconds since the run began. */
export interface Span {
  fromNs: number;
  toNs: number;
}

export const getLengthNs = ({ fromNs, toNs }: Span): number => toNs - fromNs;

/** How much of a span the others cover. Time in several of them counts once. */
export const getCoveredNs = (span: Span, others: readonly Span[]): number =>
  merge(others.filter((other) => overlap(span, other))).reduce(
    (total, { fromNs, toNs }) => total + Math.min(span.toNs, toNs) - Math.max(span.fromNs, fromNs),
    0,
  );

export const overlap = (a: Span, b: Span): boolean => a.fromNs < b.toNs && b.fromNs < a.toNs;

/** The span of an outage. */
export function toSpan({ fromMs, atMostMs }: { fromMs: number; atMostMs: number }): Span {
  const fromNs = Math.round(fromMs * nsPerMs);
  return { fromNs, toNs: fromNs + Math.round(atMostMs * nsPerMs) };
}

/** A period of run.json. */
export const periodToSpan = ({ fromMs, toMs }: { fromMs: number; toMs: number }): Span =>
  toSpan({ fromMs, atMostMs: toMs - fromMs });

/** Sorts spans by their start and joins those that overlap or touch. */
export function merge(spans: readonly Span[]): Span[] {
  const merged: Span[] = [];
  for (const span of spans.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const last = merged.at(-1);
    if (last !== undefined && span.fromNs <= last.toNs) last.toNs = Math.max(last.toNs, span.toNs);
    else merged.push({ ...span });
  }
  return merged;
}

export const overlaps = (a: Span, b: Span): boolean => a.fromNs <= b.toNs && b.fromNs <= a.toNs;
