import type { Connection } from '@platformatic/kafka';
import { type ClusterState, namePartition, type Partition } from '../../model/cluster/partitions.ts';
import { fetchMetadata, formatServer } from './request.ts';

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
