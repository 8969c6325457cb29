/**
 * The load does not read its records back. It notices a loss when a partition acknowledges the next write at
 * an offset that it had assigned before. So a partition that stays silent may have lost everything.
 */
import type { EventOf } from '../../../model/history/entry.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';

/** The timeout of a write. A partition that is merely overloaded answers sooner. */
const longestAnswerMs = 30_000;

/**
 * Whether every partition acknowledged a write after the last fault, healing or action, and until the end.
 */
export function isLossChecked(samples: readonly EventOf<'load'>[], disturbedUntilNs: number): boolean {
  // A sample without a length comes from only some of the generators.
  const last = samples.findLast(({ forMs }) => forMs > 0);
  if (last === undefined || last.silentMs > longestAnswerMs) return false;
  return last.timeNs - last.silentMs * nsPerMs > disturbedUntilNs;
}

export const whyUnchecked = 'a partition of the load acknowledged no write at the end';
