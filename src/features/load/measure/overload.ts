/**
 * Finds the time in which every partition accepted writes, but not as fast as they came. That is a lack of
 * capacity, and no outage.
 */
import { z } from 'zod';
import { ms, rate } from '../../../model/history/measures/schema.ts';
import type { LoadSample } from '../events.ts';
import { areProducersBehind, getDurationMs, getRate, isMachineSaturated } from './samples.ts';

export const overload = z
  .object({
    forMs: ms('Total time in which all partitions accepted writes, but less than the requested rate'),
    bytesPerSecond: rate('The rate that was achieved in this time, in bytes per second'),
    wasMachineSaturated: z.boolean().describe("Whether the test machine's CPUs were the limit"),
  })
  .nullable()
  .describe('When the cluster could not carry the load; null if it always could');
export type Overload = z.output<typeof overload>;

/** In samples, which are seconds. Within a shorter time, a few large batches decide the rate. */
const windowLength = 10;
const carriedShare = 0.95;
/** A partition that has accepted nothing for this time is unavailable. */
const longestSilenceMs = 5_000;

export function findOverload(samples: readonly LoadSample[], requested: number): Overload {
  const isSlow = (sample: LoadSample) => areProducersBehind(sample) && sample.silentMs < longestSilenceMs;
  const windows = samples
    .slice(windowLength - 1)
    .map((_, first) => samples.slice(first, first + windowLength));
  const overloaded = windows.filter((each) => each.every(isSlow) && getRate(each) < requested * carriedShare);
  const all = [...new Set(overloaded.flat())];
  if (all.length === 0 || getRate(all) >= requested) return null;
  return {
    forMs: getDurationMs(all),
    bytesPerSecond: getRate(all),
    wasMachineSaturated: isMachineSaturated(all),
  };
}
