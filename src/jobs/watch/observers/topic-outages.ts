/**
 * Records when the partitions of the user's topics cannot be written. What was broken before the watch counts
 * only if it gets worse.
 */

import {
  conditions,
  emitTopicStates,
  isWritable,
  type PartitionState,
} from '../../../kafka/workloads/observers/topic-states.ts';
import { isOwn, isSameTopic, type Partition } from '../../../model/cluster/partitions.ts';
import type { ObserverContext, SeenPartition, Snapshot } from './context.ts';
import type { Stalls } from './stalls.ts';

export function trackTopicOutages(
  { emit }: ObserverContext,
  first: Snapshot,
  inspect: (partition: Partition) => PartitionState,
) {
  const ofUser = [...first.partitions.values()].filter(({ topic }) => !isOwn(topic));
  // Topics that others create meanwhile have no leaders at first, and are not part of the change.
  const topicIds = new Map(ofUser.map(({ topic, topicId }) => [topic, topicId]));
  const rank = ({ condition }: PartitionState) => conditions.indexOf(condition);
  /** The best state that each partition has had, as long as that is not healthy. */
  const best = new Map(
    ofUser.map((each) => [each.name, inspect(each)] as const).filter(([, state]) => rank(state) > 0),
  );
  /** The partitions that could not be written before the watch. */
  const broken = [...best].filter(([, state]) => !isWritable(state)).map(([name]) => name);
  const emitStates = emitTopicStates(emit);

  const compare = (partition: SeenPartition, stalls: Stalls): PartitionState => {
    const state = inspect(partition);
    const before = best.get(partition.name);
    if (before === undefined || rank(state) > rank(before))
      return { ...state, waitingSinceNs: stalls.findStart(partition) };
    best.set(partition.name, state);
    const waitingSinceNs = isWritable(state) ? stalls.findStart(partition) : undefined;
    return { ...state, condition: 'healthy', waitingSinceNs };
  };

  return {
    /** @returns whether a partition cannot be written now */
    add({ partitions }: Snapshot, stalls: Stalls): boolean {
      if (topicIds.size === 0) return false;
      const known = [...partitions.values()].filter(({ topic, topicId }) =>
        isSameTopic(topicIds.get(topic), topicId),
      );
      const states = known.map((each) => compare(each, stalls));
      emitStates(states);
      return states.some((each) => !isWritable(each) || each.waitingSinceNs !== undefined);
    },
    broken,
  };
}
