/**
 * Windows in which a partition was unavailable, as results contain them, and their sums. availability.ts
 * finds them for requests, and consumer.ts for deliveries.
 */
import { sum } from 'd3-array';
import { z } from 'zod';
import { type OperationCounts, operationCounts } from './outcomes.ts';
import { ms, msOrNull } from './schema.ts';
import type { Stalls } from './stalls.ts';
import { ceilMs, floorMs, merge, nsPerMs, type Span, toSpan } from './time.ts';
import { withTraits } from './traits.ts';

export const window = z
  .object({
    fromMs: ms('When the last operation before the outage succeeded, counted from the start of the run'),
    toMs: msOrNull(
      'When the first operation after the outage succeeded, counted from the start of the run; null if the outage was ongoing at the end',
    ),
    atLeastMs: ms('Lower bound of the duration of the outage'),
    atMostMs: ms(
      'Upper bound of the duration of the outage; for an outage that was ongoing when the measurement ended, its duration until then',
    ),
    ongoing: z.boolean().describe('Whether the outage was ongoing when the measurement ended'),
    overBudgetMs: ms(
      'The part of atMostMs that is unproven because the probe skipped attempts to stay within its budget; missing if there is none',
    ).optional(),
    startMs: ms(
      'The part of atMostMs in which Kafka needed a node that was starting on the test machine; missing if there is none',
    ).optional(),
  })
  .describe('An outage of one partition');
export type Window = z.output<typeof window>;

const partitionAvailability = z.object({
  partition: z.int().nonnegative(),
  windows: z.array(window),
  longestMs: msOrNull(
    'Duration of the longest outage of this partition (its upper bound, atMostMs); null if the partition was not observed',
  ),
  unavailableMs: msOrNull(
    'Total duration of the outages of this partition (the sum of their upper bounds, atMostMs); null if the partition was not observed',
  ),
});
export type PartitionAvailability = z.output<typeof partitionAvailability>;

export const availability = z.object({
  thresholdMs: ms(
    'The threshold for outages: a gap between successful operations counts as an outage only if it is longer than this',
  ),
  partitions: z.array(partitionAvailability),
  longestMs: withTraits(
    msOrNull('The longest outage of any partition; null if a partition was not observed'),
    { outages: 'longest' },
  ),
  unavailableMs: withTraits(
    msOrNull('Total time in which at least one partition was unavailable (an upper bound); null if unknown'),
    { outages: 'total' },
  ),
  longestMaskedMs: ms(
    'The longest gap between successful operations that was not counted as an outage because the test machine stalled (such a gap may hide a real outage)',
  ),
  totalMaskedMs: ms(
    'Total time in which at least one partition had a gap between successful operations that was not counted as an outage because the test machine stalled',
  ),
  longestThrottledMs: ms(
    'The longest gap between successful operations in which a quota throttled the probe (waiting for a quota is not an outage, but may hide one); missing if the probe was never throttled',
  ).optional(),
  totalThrottledMs: ms(
    'Total time in which at least one partition had such a gap; missing if the probe was never throttled',
  ).optional(),
  ...operationCounts.shape,
});
export type Availability = z.output<typeof availability>;

/** A gap that may be an outage, in nanoseconds since the run began. */
export interface Outage extends Span {
  /** A lower bound of its length. A negative value proves nothing. */
  provenNs: number;
  /** How much of it is unproven because attempts were over the budget. */
  overBudgetNs?: number;
  ongoing: boolean;
  /** A request was refused, which no stall of the test machine explains. */
  refused: boolean;
}

export const thresholdIntervals = 5;

/** Returns the shortest length of a window: five intervals, and at least 250 ms. */
export function getThresholdNs(intervalMs: number): number {
  return Math.max(thresholdIntervals * intervalMs, 250) * nsPerMs;
}

interface PartitionOutages {
  partition: number;
  /** null if the partition is unknown. */
  outages: readonly Outage[] | null;
}

/**
 * Summarizes the outages of all partitions that are longer than the threshold (ns) and that no stall
 * explains.
 */
export function summarizeOutages(
  found: readonly PartitionOutages[],
  { threshold, stalls, outcomes }: { threshold: number; stalls: Stalls; outcomes: OperationCounts },
): Availability {
  const isLong = ({ fromNs, toNs }: Outage) => toNs - fromNs > threshold;
  const isCausedByKafka = ({ fromNs, toNs, refused }: Outage) =>
    refused ||
    (toNs - fromNs - stalls.overlapNs(fromNs, toNs) > threshold && !stalls.explainsPause(fromNs, toNs));
  const inOrder = found.toSorted((a, b) => a.partition - b.partition);
  const partitions = inOrder.map(({ partition, outages }) =>
    summarizePartition(partition, outages?.filter((each) => isLong(each) && isCausedByKafka(each)) ?? null),
  );
  const masked = found.flatMap(({ outages }) =>
    (outages ?? []).filter((each) => isLong(each) && !isCausedByKafka(each)),
  );
  const unknown = partitions.length === 0 || partitions.some((each) => each.longestMs === null);
  return {
    thresholdMs: threshold / nsPerMs,
    partitions,
    longestMs: unknown ? null : Math.max(...partitions.map((each) => each.longestMs!)),
    unavailableMs: unknown ? null : sumOutages(partitions),
    longestMaskedMs: findLongestMs(masked),
    totalMaskedMs: sumMs(masked),
    ...outcomes,
  };
}

/** @param gaps those between two successes in which a quota throttled the probe */
export function summarizeThrottling(
  gaps: readonly Span[],
): Pick<Availability, 'longestThrottledMs' | 'totalThrottledMs'> {
  return gaps.length === 0 ? {} : { longestThrottledMs: findLongestMs(gaps), totalThrottledMs: sumMs(gaps) };
}

const findLongestMs = (spans: readonly Span[]): number =>
  spans.reduce((longest, { fromNs, toNs }) => Math.max(longest, ceilMs(toNs - fromNs)), 0);

function summarizePartition(partition: number, outages: readonly Outage[] | null): PartitionAvailability {
  if (outages === null) return { partition, windows: [], longestMs: null, unavailableMs: null };
  const windows = outages.map(({ fromNs, toNs, provenNs, overBudgetNs = 0, ongoing }): Window => {
    const fromMs = floorMs(fromNs);
    const toMs = ceilMs(toNs);
    return {
      fromMs,
      toMs: ongoing ? null : toMs,
      atLeastMs: floorMs(Math.min(Math.max(0, provenNs), toNs - fromNs)),
      atMostMs: subtractMs(toMs, fromMs),
      ongoing,
      ...(overBudgetNs > 0 && { overBudgetMs: floorMs(overBudgetNs) }),
    };
  });
  return {
    partition,
    windows,
    longestMs: windows.reduce((longest, window) => Math.max(longest, window.atMostMs), 0),
    unavailableMs: sumMs(windows.map(toSpan)),
  };
}

/**
 * Finds outages that the test machine caused: those before the first fault. They had lasted longer than the
 * threshold when the fault was injected, because the window of the fault itself begins a little before the
 * injection, with the last success. In a run without faults, an outage counts against Kafka, unless no
 * processor was free.
 */
export function findNoise(
  availability: Availability,
  firstFaultMs: number | null,
  machine: Pick<Stalls, 'isBusy'>,
): Window[] {
  const windows = availability.partitions.flatMap((each) => each.windows);
  if (firstFaultMs === null) return windows.filter((window) => machine.isBusy(toSpan(window)));
  return windows.filter((window) => subtractMs(firstFaultMs, window.fromMs) > availability.thresholdMs);
}

/** The time in which any partition was unavailable, in ms, without outages of up to `thresholdMs`. */
export function sumOutages(partitions: readonly PartitionAvailability[], thresholdMs = 0): number {
  const windows = partitions.flatMap((each) => each.windows);
  return sumMs(windows.filter(({ atMostMs }) => atMostMs > thresholdMs).map(toSpan));
}

/** Adds up the lengths of spans. Time in several spans counts once. */
function sumMs(spans: readonly Span[]): number {
  return ceilMs(sum(merge(spans), ({ fromNs, toNs }) => toNs - fromNs));
}

/** Rounds the difference to whole microseconds, because binary fractions are inexact. */
function subtractMs(toMs: number, fromMs: number): number {
  return Math.round((toMs - fromMs) * 1_000) / 1_000;
}
