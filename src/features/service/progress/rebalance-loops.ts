import { pairs } from 'd3-array';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { ServiceProgress } from './progress.ts';

/** A member learns of a rebalance with its next heartbeat, by default after 3 or 5 s. */
const quietNs = 7_000 * nsPerMs;
/** The last instance to join, a cooperative second round and a follow-up of Kafka Streams need fewer. */
const manyRebalances = 5;
const longNs = 30_000 * nsPerMs;

interface RebalanceLoop {
  group: string;
  /** Since then, Kafka was healthy and all instances were running. */
  sinceNs: number;
  rebalances: number;
  isEndless: boolean;
}

const listIntervals = (timesNs: readonly number[]): number[] => pairs(timesNs, (a, b) => b - a);

/**
 * A slow loop, as with poll timeouts, is quiet for long between its rounds. A round can be several
 * rebalances.
 * @returns 0 unless the last two quiet periods had a similar length
 */
function findPeriodNs(rebalancesNs: readonly number[]): number {
  const last = listIntervals(rebalancesNs)
    .filter((ns) => ns > quietNs / 1.5)
    .slice(-2);
  return last.length === 2 && Math.max(...last) < 1.5 * Math.min(...last) ? Math.max(...last) : 0;
}

/** The groups that have not been quiet for long enough, the worst first. */
export function listRebalanceLoops(progress: ServiceProgress, healedNs = Infinity): RebalanceLoop[] {
  const { groups, interruptions, caughtUp, untilNs } = progress;
  const endedNs = interruptions.at(-1)?.toNs ?? 0;
  const sinceNs = Math.max(caughtUp?.timeNs ?? healedNs, endedNs);
  const loops = groups.flatMap(({ id, rebalancesNs }) => {
    const needless = rebalancesNs.filter((atNs) => atNs > sinceNs);
    const periodNs = Math.max(
      listIntervals(needless).at(-1) ?? 0,
      findPeriodNs(rebalancesNs.filter((atNs) => atNs > endedNs)),
    );
    if (untilNs - (rebalancesNs.at(-1) ?? -Infinity) > Math.max(quietNs, 1.5 * periodNs)) return [];
    const isEndless = needless.length >= manyRebalances && untilNs - sinceNs > longNs;
    return { group: id, sinceNs, rebalances: needless.length, isEndless };
  });
  return loops.sort((a, b) => b.rebalances - a.rebalances);
}
