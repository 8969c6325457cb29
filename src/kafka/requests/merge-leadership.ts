/**
 * Merges what several brokers report about the leaders of a topic.
 *
 * A broker that is cut off keeps reporting the old leader, so the highest leader epoch wins. Within one epoch
 * the ISR changes without a number that orders the changes. But all brokers receive them in the same order,
 * some later than others: a state is new only if no broker has reported it since this broker's own last
 * report.
 */

import { hasTopicId, isSameTopic } from '../../model/cluster/partitions.ts';
import type { PartitionState, TopicState } from './admin.ts';

/**
 * Returns a function that takes a broker's report and returns the partitions whose state is new. A topic that
 * was created again, under another id, begins anew.
 */
export function mergeLeadership(): (broker: string, state: TopicState) => PartitionState[] {
  const topicIds = new Set<string>();
  const partitions = new Map<number, ReportedStates>();
  const isNew = (broker: string, state: PartitionState): boolean => {
    const reported = partitions.get(state.partition);
    if (reported !== undefined && state.leaderEpoch < reported.leaderEpoch) return false;
    const text = describe(state);
    if (reported === undefined || state.leaderEpoch > reported.leaderEpoch) {
      const positions = new Map([[broker, 0]]);
      partitions.set(state.partition, { leaderEpoch: state.leaderEpoch, states: [text], positions });
      return true;
    }
    const known = reported.states.indexOf(text, reported.positions.get(broker) ?? 0);
    reported.positions.set(broker, known < 0 ? reported.states.push(text) - 1 : known);
    return known < 0;
  };
  return (broker, state) => {
    if (state.partitions.length > 0 && hasTopicId(state.topicId) && !topicIds.has(state.topicId)) {
      if (topicIds.size > 0) partitions.clear();
      topicIds.add(state.topicId);
    }
    const isCurrent = isSameTopic(state.topicId, [...topicIds].at(-1) ?? '');
    return isCurrent ? state.partitions.filter((each) => isNew(broker, each)) : [];
  };
}

/** The states of a partition under its newest leader epoch. */
interface ReportedStates {
  leaderEpoch: number;
  /** In the order in which they were first reported. */
  states: string[];
  /** By broker, the index of its last report in `states`. */
  positions: Map<string, number>;
}

function describe({ leader, isr, replicas }: PartitionState): string {
  return `${leader} ${isr.toSorted((a, b) => a - b)} ${replicas}`;
}
