/** The brokers and all partitions of a cluster over time. Every job records them in the same way. */

import { type ClusterState, getTopic, type Partition } from '../cluster/partitions.ts';
import { applyChanges, type Changes, trackChanges } from './changes.ts';

type StoredPartition = Pick<Partition, 'leader' | 'leaderEpoch' | 'replicas' | 'isr'>;

export interface ClusterStateEvent {
  kind: 'cluster-state';
  /** When the metadata was requested, in ns since the run began. */
  askedNs: number;
  brokers: number[];
  topics: Changes<Pick<Partition, 'topicId' | 'isInternal'>>;
  partitions: Changes<StoredPartition>;
}

export interface PolledState {
  askedNs: number;
  brokers: ReadonlySetLike<number>;
  partitions: ReadonlyMap<string, Partition>;
}

/** @returns a function that turns each poll into an event */
export function encodeClusterStates(): (state: ClusterState, askedNs: number) => ClusterStateEvent {
  const ofTopics = trackChanges<Pick<Partition, 'topicId' | 'isInternal'>>();
  const ofPartitions = trackChanges<StoredPartition>();
  return ({ brokers, partitions }, askedNs) => {
    const all = [...partitions.values()];
    return {
      kind: 'cluster-state',
      askedNs,
      brokers: [...brokers.keys()],
      topics: ofTopics(
        new Map(all.map(({ topic, topicId, isInternal }) => [topic, { topicId, isInternal }])),
      ),
      partitions: ofPartitions(
        all.map(({ name, leader, leaderEpoch, replicas, isr }) => [
          name,
          { leader, leaderEpoch, replicas, isr },
        ]),
      ),
    };
  };
}

export const hasNewPartitions = ({ topics, partitions }: ClusterStateEvent): boolean =>
  topics.set.length + partitions.set.length + partitions.removed.length > 0;

/** @returns a function that takes the events in their order, and returns the whole state after each */
export function decodeClusterStates(): (event: ClusterStateEvent) => PolledState {
  const topics = new Map<string, Pick<Partition, 'topicId' | 'isInternal'>>();
  const stored = new Map<string, StoredPartition>();
  let partitions = new Map<string, Partition>();
  return (event) => {
    applyChanges(topics, event.topics);
    applyChanges(stored, event.partitions);
    if (hasNewPartitions(event))
      partitions = new Map(
        stored.entries().map(([name, state]) => {
          const topic = getTopic(name);
          return [
            name,
            { name, topic, index: Number(name.slice(topic.length + 1)), ...topics.get(topic)!, ...state },
          ];
        }),
      );
    return { askedNs: event.askedNs, brokers: new Set(event.brokers), partitions };
  };
}
