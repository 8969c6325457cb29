/**
 * Finds when service was back to normal: the start of the first three seconds in which writes succeeded as
 * before the fault.
 *
 * A write is *poor* if it was not acknowledged, or took longer than the limit. The limit is twice the 99th
 * percentile from before the fault, and at least 50 ms, so that the noise of a fast cluster does not count.
 * Service is normal while at most 1 % of the writes are poor, or as many as before the fault. So both the
 * success rate and the 99th percentile are back to normal.
 *
 * Writes count at their scheduled time, in slices of 100 ms, which is the resolution. Delays of the test
 * machine before a write was sent do not count. Memory grows with the length of the run, by two numbers for
 * each slice.
 */

import { type Column, createColumn } from '../column.ts';
import type { Entry, Operation } from '../entry.ts';
import { trackInjection } from './faults.ts';
import type { Fold } from './fold.ts';
import { createHistogram } from './histogram.ts';
import { isSent } from './outcomes.ts';
import { nsPerMs } from './time.ts';

const sliceNs = 100 * nsPerMs;
const normalSlices = 30;
const minLimitNs = 50 * nsPerMs;
const toleratedShare = 0.01;

export interface SteadyActivity {
  /** Returns the first time from `fromNs` on at which service was back to normal, or undefined. */
  since(fromNs: number): number | undefined;
}

export function measureSteadyActivity(): Fold<SteadyActivity> {
  const marks = trackInjection();
  const baseline = createHistogram();
  const before = { writes: 0, poor: 0 };
  const [writes, poor] = [createColumn(), createColumn()];
  let sliceCount = 0;
  let limitNs: number | undefined;

  const tookNs = ({ completedNs, invokedNs, scheduledNs }: Operation) =>
    Math.max(1, completedNs - Math.max(scheduledNs, invokedNs));

  return {
    add(entry: Entry) {
      marks.add(entry);
      if (entry.type !== 'operation' || entry.kind !== 'produce' || !isSent(entry)) return;
      const { beganNs } = marks.result();
      if (beganNs === undefined) {
        before.writes++;
        if (entry.outcome === 'ok') baseline.recordValue(tookNs(entry));
        else before.poor++;
        return;
      }
      // A write that was in flight when the fault was injected counts neither before nor after it.
      if (entry.scheduledNs < beganNs) return;
      limitNs ??= Math.max(minLimitNs, 2 * baseline.getValueAtPercentile(99));
      const at = Math.floor(entry.scheduledNs / sliceNs);
      sliceCount = Math.max(sliceCount, at + 1);
      writes.set(at, writes.get(at) + 1);
      if (entry.outcome !== 'ok' || tookNs(entry) > limitNs) poor.set(at, poor.get(at) + 1);
    },
    result() {
      const share = Math.max(toleratedShare, before.writes === 0 ? 0 : before.poor / before.writes);
      return {
        since(fromNs) {
          const first = Math.ceil(fromNs / sliceNs);
          for (let at = first; at + normalSlices <= sliceCount; at++) {
            const all = sumSlices(writes, at);
            if (all > 0 && sumSlices(poor, at) <= share * all) return at * sliceNs;
          }
          return undefined;
        },
      };
    },
  };
}

function sumSlices(counts: Column, from: number): number {
  let sum = 0;
  for (let at = from; at < from + normalSlices; at++) sum += counts.get(at);
  return sum;
}
