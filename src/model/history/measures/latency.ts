/**
 * Latency of acknowledged produce operations, measured from their *scheduled* time: a client that sends late
 * cannot hide a slow cluster.
 *
 * - *before*: scheduled before the method began.
 * - *during*: scheduled from then until the last healing or action ended, or until the last window ended,
 *   whichever is later. While a window is open, or before the first healing or action ended, this period has
 *   no end.
 * - *after*: scheduled later.
 */
import { z } from 'zod';
import { trackInjection } from './faults.ts';
import type { Fold } from './fold.ts';
import { createHistogram } from './histogram.ts';
import { count, msOrNull } from './schema.ts';
import { ceilMs } from './time.ts';

/**
 * `p50` and `p99` come from a histogram: they are never below the true value, and at most 0.1 % above. `max`
 * is exact.
 */
const quantiles = z.object({
  count: count('Number of acknowledged operations'),
  p50: msOrNull('Median latency, measured from the scheduled send time'),
  p99: msOrNull('99th percentile of the latency, measured from the scheduled send time'),
  max: msOrNull('Maximum latency, measured from the scheduled send time'),
});
type Quantiles = z.output<typeof quantiles>;

export const latencies = z.object({
  before: quantiles.describe(
    'Latency of the operations that were scheduled before the first step of the experiment',
  ),
  during: quantiles.describe(
    'Latency of the operations that were scheduled from the first step of the experiment until the last fault was healed, the last action finished, or the last outage ended',
  ),
  after: quantiles.describe('Operations scheduled after the "during" period'),
});
export type Latency = z.output<typeof latencies>;

/** @param disturbedUntilNs returns when the last window so far ended; Infinity while one is open */
export function measureLatency({ disturbedUntilNs }: { disturbedUntilNs: () => number }): Fold<Latency> {
  const marks = trackInjection();
  const before = createQuantiles();
  const during = createQuantiles();
  let after = createQuantiles();

  /** The end of the disturbance as known so far. */
  let boundaryNs = Infinity;
  function moveBoundary(): void {
    const { lastDoneNs = Infinity } = marks.result();
    const untilNs = Math.max(lastDoneNs, disturbedUntilNs());
    // The disturbance went on: what counted as after was during.
    if (untilNs > boundaryNs) {
      during.include(after);
      after = createQuantiles();
    }
    boundaryNs = untilNs;
  }

  return {
    add(entry) {
      marks.add(entry);
      if (entry.type !== 'operation' || entry.kind !== 'produce' || entry.outcome !== 'ok') return;
      const tookNs = entry.completedNs - entry.scheduledNs;
      if (entry.scheduledNs < (marks.result().beganNs ?? Infinity)) return before.record(tookNs);
      moveBoundary();
      (entry.scheduledNs <= boundaryNs ? during : after).record(tookNs);
    },
    result() {
      moveBoundary();
      return { before: before.result(), during: during.result(), after: after.result() };
    },
  };
}

function createQuantiles() {
  const histogram = createHistogram();
  let maxNs = 0;
  return {
    histogram,
    getMaxNs: () => maxNs,
    record(ns: number): void {
      histogram.recordValue(Math.max(1, Math.ceil(ns / 1_000)));
      maxNs = Math.max(maxNs, ns);
    },
    include(other: { histogram: typeof histogram; getMaxNs(): number }): void {
      histogram.add(other.histogram);
      maxNs = Math.max(maxNs, other.getMaxNs());
    },
    result(): Quantiles {
      const count = histogram.totalCount;
      if (count === 0) return { count, p50: null, p99: null, max: null };
      const quantile = (percent: number) =>
        Math.min(histogram.getValueAtPercentile(percent) / 1_000, ceilMs(maxNs));
      return { count, p50: quantile(50), p99: quantile(99), max: ceilMs(maxNs) };
    },
  };
}
