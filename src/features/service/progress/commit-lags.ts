import { nsPerMs } from '../../../model/history/measures/time.ts';
import {
  findHighest,
  listCommittingGroups,
  type PartitionProgress,
  type ServiceProgress,
} from './progress.ts';

/** A group whose commit has not reached the inputs that are judged. */
export interface Lag {
  partition: PartitionProgress;
  group: string;
  /** -1 if it has none. */
  committed: number;
  uncommitted: number;
}

/** The partitions of the inputs, with the groups that still read them. */
export const listJudged = ({ partitions, caughtUp }: ServiceProgress): PartitionProgress[] =>
  partitions
    .filter(({ source }) => source in (caughtUp?.offsets ?? {}))
    .map((each) => ({ ...each, readers: each.readers.filter(({ isAlive }) => isAlive) }));

/** The largest first. */
export function listLags(progress: ServiceProgress): Lag[] {
  const partitions = listJudged(progress);
  const committing = listCommittingGroups(partitions.flatMap(({ readers }) => readers));
  const lags = partitions.flatMap((partition) =>
    partition.readers
      .filter(({ group }) => committing.includes(group))
      .map(({ group, committed: line }) => {
        const committed = findHighest(line.slice(-1));
        const uncommitted = progress.caughtUp!.offsets[partition.source]! - Math.max(0, committed);
        return { partition, group, committed, uncommitted };
      }),
  );
  // The last offset can be the marker of a transaction, or the commit can be one too low.
  return lags.filter(({ uncommitted }) => uncommitted > 1).sort((a, b) => b.uncommitted - a.uncommitted);
}

/** Whether commits are still behind, although the service has had all of its time. */
export function hasFrozenCommits(progress: ServiceProgress): boolean {
  const { caughtUp, untilNs } = progress;
  const isOverdue = caughtUp !== undefined && untilNs - caughtUp.timeNs >= caughtUp.limitMs * nsPerMs;
  return isOverdue && listLags(progress).length > 0;
}
