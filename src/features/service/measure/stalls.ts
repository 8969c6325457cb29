/**
 * How long each input partition of a service had no output, and whether it changed its consumer meanwhile.
 */

import { max, sum } from 'd3-array';
import { z } from 'zod';
import { count, ms } from '../../../model/history/measures/schema.ts';
import { ceilMs, getLengthNs, nsPerMs, type Span } from '../../../model/history/measures/time.ts';
import type { RecordedEvidence } from '../causes/evidence.ts';
import { findOwner, type GroupHistory, hasMoved, observationLagNs } from './group-history.ts';
import type { OutputGap } from './ledger.ts';

/** A healthy service has shorter gaps, between its batches. */
const minStallNs = 1_000 * nsPerMs;

export const isStall = ({ fromNs, toNs, certainToNs = toNs }: Omit<OutputGap, 'source'>): boolean =>
  certainToNs - fromNs > minStallNs;
export const getLongestMs = (gaps: readonly Span[]): number =>
  ceilMs(gaps.reduce((longest, gap) => Math.max(longest, getLengthNs(gap)), 0));

export const partitionStalls = z.object({
  source: z.string().describe('The input partition, such as "orders-0"'),
  longestMs: ms('Its longest time without output; 0 if that was at most 1 s'),
  totalMs: ms('The sum of its times without output that were longer than 1 s'),
});

export function measureStalls(gaps: readonly OutputGap[]): z.output<typeof partitionStalls>[] {
  const partitions = Array.from(
    Map.groupBy(gaps, ({ source }) => source),
    ([source, own]) => {
      const stalls = own.filter(isStall);
      const totalNs = sum(stalls, getLengthNs);
      return { source, longestMs: getLongestMs(stalls), totalMs: ceilMs(totalNs) };
    },
  );
  return partitions.sort((a, b) => a.source.localeCompare(b.source, 'en', { numeric: true }));
}

/** Kafka can serve clients a moment before its healing is proved. */
const proofNs = 5_000 * nsPerMs;

/** How much longer than Kafka the service needed, after an outage that only the healing ended. */
export function measureResumption({ outages, stalls, healedNs }: RecordedEvidence): { resumedMs?: number } {
  const ofCluster = outages.filter(({ topic, isOfRequests }) => !topic && !isOfRequests);
  const backNs = max(ofCluster, ({ toNs }) => toNs) ?? -Infinity;
  if (backNs < healedNs - proofNs || backNs === Infinity) return {};
  const rests = stalls.map(({ fromNs, toNs }) => ({ fromNs: Math.max(fromNs, backNs), toNs }));
  return { resumedMs: getLongestMs(rests) };
}

export const serviceGroup = z.object({
  id: z.string().describe('The name of the consumer group'),
  rebalances: count(
    'Number of rebalances that the group completed. The two rounds of a cooperative rebalance count as one',
  ),
  movedMs: ms(
    'The longest time without output for a partition that got another consumer meanwhile, or whose consumer was restarted; 0 if that was at most 1 s',
  ),
  keptMs: ms(
    'The longest time without output for a partition that kept its consumer; 0 if that was at most 1 s',
  ),
});

/** @returns null if the group is unknown */
export function measureGroup(
  gaps: readonly OutputGap[],
  { states, changes }: GroupHistory,
): z.output<typeof serviceGroup> | null {
  const last = states.at(-1);
  if (last === undefined) return null;
  const hasChangedHands = ({ source, fromNs, toNs }: OutputGap) => {
    const meanwhile = changes.filter((each) => each.toNs > fromNs && each.fromNs < toNs + observationLagNs);
    // If the group has not recovered, the partition has lost its consumer.
    const isOrphan = last.timeNs < toNs && findOwner(last, source) === undefined;
    return isOrphan || meanwhile.some((change) => hasMoved(change, source));
  };
  const { moved = [], kept = [] } = Object.groupBy(gaps.filter(isStall), (stall) =>
    hasChangedHands(stall) ? 'moved' : 'kept',
  );
  return {
    id: last.group,
    rebalances: changes.filter(({ isRebalance }) => isRebalance).length,
    movedMs: getLongestMs(moved),
    keptMs: getLongestMs(kept),
  };
}
