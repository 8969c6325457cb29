/** The groups of a service that have not settled. */
import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { ServiceProgress } from './progress.ts';

/** A member learns of a rebalance with its next heartbeat, by default after 3 or 5 s. */
const quietNs = 7_000 * nsPerMs;
/** The last instance to join, a cooperative second round and a follow-up of Kafka Streams need fewer. */
const manyRebalances = 5;
const longNs = 30_000 * nsPerMs;

export interface Unrest {
  group: string;
  /** Since then, Kafka was healthy and all instances were running. */
  sinceNs: number;
  rebalances: number;
  isEndless: boolean;
}

/** The groups that have not been quiet for long enough, the worst first. */
export function listUnrest(progress: ServiceProgress, healedNs = Infinity): Unrest[] {
  const { groups, interruptions, caughtUp, untilNs } = progress;
  const sinceNs = Math.max(caughtUp?.timeNs ?? healedNs, interruptions.at(-1)?.toNs ?? 0);
  const restless = groups.flatMap(({ id, rebalancesNs }) => {
    const needless = rebalancesNs.filter((atNs) => atNs > sinceNs);
    const intervalNs = needless.length > 1 ? needless.at(-1)! - needless.at(-2)! : 0;
    if (untilNs - (rebalancesNs.at(-1) ?? -Infinity) > Math.max(quietNs, 2 * intervalNs)) return [];
    const isEndless = needless.length >= manyRebalances && untilNs - sinceNs > longNs;
    return { group: id, sinceNs, rebalances: needless.length, isEndless };
  });
  return restless.sort((a, b) => b.rebalances - a.rebalances);
}
