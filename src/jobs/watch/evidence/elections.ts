/**
 * Finds the elections that may have lost records. Offsets cannot show the loss of records that were written
 * after the last sample, so only a leader that is known to have been in sync proves that none were lost.
 */

import { isOwn, isSameTopic, type Partition } from '../../../model/cluster/partitions.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { PolledState } from '../../../model/history/cluster-state.ts';
import type { Silence } from '../events.ts';
import { listNames } from '../names.ts';
import { type Finding, notChecked } from './finding.ts';

interface DoubtfulElection {
  /** False if metadata does not show whether the election was clean. */
  isUnclean: boolean;
  reason: string;
}

export interface Elections {
  /** By partition name. */
  doubtful: ReadonlyMap<string, DoubtfulElection>;
  /** @param getMinIsr how many in-sync replicas a write with acks=all needs */
  add(
    snapshot: PolledState,
    silent: ReadonlyMap<number, Silence>,
    getMinIsr?: (of: Partition) => number,
  ): void;
}

interface Seen {
  partition: Partition;
  /** The last ISR that had a member. With eligible leader replicas, the last member leaves it, too. */
  lastIsr: readonly number[];
  /** Whether all in-sync replicas were down. */
  isStranded: boolean;
}

export function trackElections(): Elections {
  const seen = new Map<string, Seen>();
  const doubtful = new Map<string, DoubtfulElection>();
  return {
    doubtful,
    add({ partitions }, silent, getMinIsr = () => 1) {
      for (const partition of partitions.values().filter(({ topic }) => !isOwn(topic))) {
        const { name, topicId, leader, isr } = partition;
        const before = isSameTopic(seen.get(name)?.partition.topicId, topicId) ? seen.get(name) : undefined;
        if (before !== undefined && leader !== null && leader !== before.partition.leader) {
          const doubt = judgeElection(before, { leader, isr }, getMinIsr(partition));
          if (doubt !== undefined && !doubtful.get(name)?.isUnclean) doubtful.set(name, doubt);
        }
        seen.set(name, {
          partition,
          lastIsr: isr.length > 0 ? isr : (before?.lastIsr ?? []),
          isStranded: leader === null || isr.every((id) => silent.get(id)?.hasJoinedIsr === false),
        });
      }
    },
  };
}

function judgeElection(
  { partition: before, lastIsr, isStranded }: Seen,
  { leader, isr }: { leader: number; isr: readonly number[] },
  minIsr: number,
): DoubtfulElection | undefined {
  const unproved = { isUnclean: false, reason: 'metadata does not show whether the new leader was in sync' };
  // While the replicas went down, the new leader may have left the ISR between two polls.
  if (lastIsr.includes(leader)) return isStranded && lastIsr.length > 1 ? unproved : undefined;
  // It may have joined between two polls. An unclean election removes all other replicas from the ISR.
  if (!isStranded) return isr.some((id) => lastIsr.includes(id)) ? undefined : unproved;
  const mayBeEligible = before.isr.length === 0 && lastIsr.length < minIsr;
  if (mayBeEligible) return unproved;
  return { isUnclean: true, reason: `${nameBroker(leader)} became the leader without being in the ISR` };
}

export function describeElections(elections: readonly [partition: string, DoubtfulElection][]): Finding[] {
  const statement = 'topic-records';
  return Array.from(
    Map.groupBy(elections, ([, { reason }]) => reason),
    ([reason, same]): Finding => {
      const partitions = same.map(([partition]) => partition);
      const names = listNames(partitions);
      if (!same[0]![1].isUnclean)
        return {
          ...notChecked(statement, `whether an election lost records of ${names}`, reason),
          partitions,
        };
      const text = `${names} may have lost ${same.length > 1 ? 'their' : 'its'} newest records: ${reason}`;
      return { statement, state: 'unknown', text, partitions };
    },
  );
}
