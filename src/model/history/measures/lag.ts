import { trackInjection } from './faults.ts';
import type { Fold } from './fold.ts';
import { createHistogram } from './histogram.ts';
import { getCompletedNs, nsPerMs, type Span } from './time.ts';
import { trackWaitingRecords } from './waiting-records.ts';

export interface Lag {
  /** Periods in which the consumer was behind. */
  behind: Span[];
  /** When the final read began, or the last entry. */
  knownUntilNs: number;
}

/**
 * When the running consumer was behind: a record waited longer after its acknowledgement than usual. Usual is
 * twice the 99th percentile from before the method began, and at least `thresholdNs`. Memory grows with the
 * number of waiting records.
 */
export function measureLag({ thresholdNs }: { thresholdNs: number }): Fold<Lag> {
  const marks = trackInjection();
  const baseline = createHistogram();
  const partitions = new Map<number, ReturnType<typeof trackWaitingRecords>>();
  const getWaiting = (partition: number) => {
    const waiting = partitions.getOrInsertComputed(partition, trackWaitingRecords);
    return waiting;
  };
  const behind: Span[] = [];
  let limitNs: number | undefined;
  let lastNs = 0;
  let endNs: number | undefined;

  function addBehind(fromNs: number, toNs: number): void {
    if (toNs <= fromNs) return;
    const last = behind.at(-1);
    if (last !== undefined && fromNs <= last.toNs) {
      last.fromNs = Math.min(last.fromNs, fromNs);
      last.toNs = Math.max(last.toNs, toNs);
    } else behind.push({ fromNs, toNs });
  }

  return {
    add(entry) {
      marks.add(entry);
      lastNs = Math.max(lastNs, getCompletedNs(entry));
      if (endNs !== undefined) return;
      if (entry.type === 'event') {
        if (entry.kind === 'phase' && entry.name === 'final-read') endNs = entry.timeNs;
        return;
      }
      const { kind, partition, outcome, completedNs } = entry;
      if (kind === 'produce' && outcome === 'ok') getWaiting(partition).acknowledge(entry);
      if (kind !== 'consume') return;
      const { record, passed } = getWaiting(partition).deliver(entry);
      if (marks.result().beganNs === undefined) {
        baseline.recordValue(Math.max(0, Math.round(completedNs - (record?.acknowledgedNs ?? completedNs))));
        return;
      }
      limitNs ??= Math.max(thresholdNs, 2 * baseline.getValueAtPercentile(99));
      for (const { acknowledgedNs } of [record ?? [], passed].flat()) {
        addBehind(acknowledgedNs + limitNs, completedNs);
      }
    },
    result() {
      const knownUntilNs = endNs ?? lastNs;
      for (const waiting of partitions.values()) {
        const longest = waiting.getLongestWaiting();
        if (longest === undefined || marks.result().beganNs === undefined) continue;
        addBehind(longest.acknowledgedNs + (limitNs ?? thresholdNs), knownUntilNs);
      }
      return { behind, knownUntilNs };
    },
  };
}

/** How long the consumer must keep up before it counts as caught up. */
const caughtUpForNs = 3_000 * nsPerMs;

/** The start of the first three seconds without lag from `fromNs` on; undefined if there are none. */
export function findCaughtUpNs({ behind, knownUntilNs }: Lag, fromNs: number): number | undefined {
  let candidateNs = fromNs;
  for (const period of behind.toSorted((a, b) => a.fromNs - b.fromNs)) {
    if (period.fromNs - candidateNs >= caughtUpForNs) return candidateNs;
    candidateNs = Math.max(candidateNs, period.toNs);
  }
  return knownUntilNs - candidateNs >= caughtUpForNs ? candidateNs : undefined;
}
