/** The known reasons for which an outage can be longer than in earlier runs, although nothing got worse. */

import { variedByChance } from '../../../base/compatibility/names.ts';
import { failoverErrors } from '../../../model/history/errors/recorded-names.ts';
import { findSharedEnd, hasEffect } from '../../../model/history/fault-effects.ts';
import { findServiceFacts } from '../../extensions/installed.ts';
import type { Run } from '../../formats/run-json.ts';
import { getValue } from '../../numbers/measures.ts';
import type { Metric } from '../../numbers/metrics.ts';

export interface Sides {
  base: readonly Run[];
  head: readonly Run[];
  /** Whether the Kafka version or a setting differs. */
  hasChanged: boolean;
}

export const variesByChance = (run: Run): boolean => run.variesByChance ?? variedByChance(run.experiment);

/** These faults cause an error for a moment in some runs, depending on which event comes first. */
const racingFaults: Record<string, (fault: Run['faults'][number]) => boolean> = {
  KAFKA_STORAGE_ERROR: ({ kind }) => hasEffect(kind, 'can halt'),
  NOT_ENOUGH_REPLICAS: ({ nodes, links }) => nodes.length > 1 || (links.length > 0 && !findSharedEnd(links)),
};

export const isErrorOfChance = (error: string, { faults }: Run): boolean =>
  failoverErrors.includes(error) || faults.some((fault) => racingFaults[error]?.(fault));

/** @returns by how much chance alone can exceed the usual limit of the outage, in ms */
export function getNaturalSpreadMs(metric: Metric, sides: Sides): number {
  if (sides.head.some(variesByChance)) return Infinity;
  // The steps decide its length, and a single output between two steps splits it into two shorter outages.
  if (metric.role !== 'recovery' && sides.head.some(({ objectives }) => objectives?.forcesOutage))
    return Infinity;
  return (
    (metric.chanceMs ?? 0) +
    allowForPolling(metric, sides) +
    allowForLeadership(metric, sides) +
    allowForSecondWait(metric, sides) +
    allowForHeartbeat(metric, sides)
  );
}

/** The output command sees both ends of a stall late, so a run can measure it too short or too long. */
function allowForPolling({ party }: Metric, { base, head }: Sides): number {
  const getResolutionMs = (runs: readonly Run[]): number =>
    Math.min(...runs.map((run) => findServiceFacts(run)?.resolutionMs ?? 0));
  return party === 'service' ? getResolutionMs(base) + getResolutionMs(head) : 0;
}

const luckyBaseline = { mostRuns: 2, share: 0.15 };

/**
 * A ZooKeeper session ends up to a third earlier if the last heartbeat was long ago. A repetition cannot show
 * that the only earlier runs had such luck. After a change, however, that change is the likelier cause.
 * KRaft's heartbeats are 2 s apart, which the usual limit covers. If the runs have a prediction,
 * session-spread.ts knows the exact spread instead.
 */
function allowForHeartbeat({ measure }: Metric, { base, hasChanged }: Sides): number {
  const { mode, predicted } = base[0]!;
  if (hasChanged || predicted?.setting || base.length > luckyBaseline.mostRuns || !mode.startsWith('zk'))
    return 0;
  return luckyBaseline.share * Math.min(...base.map((run) => getValue(run, measure) ?? 0));
}

/**
 * A coordinator or a controller leads a partition in some runs only. Then reads stop for as long as writes.
 */
function allowForLeadership({ measure }: Metric, { base, head }: Sides): number {
  if (!head.some(hasHitLeader)) return 0;
  const spared = base.filter((run) => !hasHitLeader(run) && getValue(run, measure) === 0);
  return 1.5 * Math.max(0, ...spared.map(({ produce }) => produce.longestMs ?? 0));
}

/** Whether a service waits for a silent broker once or twice depends on what its clients were doing. */
function allowForSecondWait({ measure, party }: Metric, { base, head }: Sides): number {
  if (party !== 'service' || !head.some(hasSilencedBroker)) return 0;
  return Math.min(...base.map((run) => getValue(run, measure) ?? 0));
}

const hasSilencedBroker = ({ faults, replication }: Run): boolean =>
  Boolean(replication.leaderChanges) &&
  faults.some(({ kind, links }) => hasEffect(kind, 'freezes') || links.length > 0);

const hasHitLeader = ({ faults }: Run): boolean => faults.some(({ evidence }) => evidence['partitions led']);
