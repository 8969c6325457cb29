/** The brokers and all partitions of a cluster, as one broker reports them. */
import type { Connection } from '@platformatic/kafka';
import { fetchMetadata, formatServer } from '../../kafka/requests/request.ts';

export interface Partition {
  /** Such as `orders-0`. */
  name: string;
  topic: string;
  topicId: string;
  isInternal: boolean;
  index: number;
  /** null while there is none. */
  leader: number | null;
  leaderEpoch: number;
  replicas: readonly number[];
  isr: readonly number[];
}

export interface ClusterState {
  /** Addresses by broker id. */
  brokers: ReadonlyMap<number, string>;
  /** By name. Topics that the login may not describe are missing. */
  partitions: ReadonlyMap<string, Partition>;
}

export const namePartition = (topic: string, index: number): string => `${topic}-${index}`;

/** @returns `orders` for `orders-0` */
export const getTopic = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));

export async function fetchClusterState(connection: Connection): Promise<ClusterState> {
  const { brokers, topics } = await fetchMetadata(connection, null);
  const partitions = new Map<string, Partition>();
  for (const { name: topic, topicId, isInternal, partitions: ofTopic } of topics) {
    for (const { partitionIndex: index, leaderId, leaderEpoch, replicaNodes, isrNodes } of ofTopic) {
      const name = namePartition(topic!, index);
      partitions.set(name, {
        name,
        topic: topic!,
        topicId,
        isInternal,
        index,
        leader: leaderId < 0 ? null : leaderId,
        leaderEpoch,
        replicas: replicaNodes,
        isr: isrNodes,
      });
    }
  }
  return { brokers: new Map(brokers.map((broker) => [broker.nodeId, formatServer(broker)])), partitions };
}
