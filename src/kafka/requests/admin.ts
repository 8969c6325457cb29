import { EnvironmentError } from '../../base/errors.ts';
import type { Access } from '../../model/cluster/access.ts';
import { type BrokerConnections, brokerConnections } from './broker-connections.ts';
import type { Priority } from './budget/broker-budget.ts';
import { fetchMetadata, formatServer } from './request.ts';
import { createTopic, type TopicSpec } from './topics.ts';

export interface PartitionState {
  partition: number;
  /** The broker id of the leader, or null while there is none. */
  leader: number | null;
  leaderEpoch: number;
  replicas: number[];
  isr: number[];
}

export interface TopicState {
  topicId: string;
  partitions: PartitionState[];
  brokers: { id: number; server: string }[];
}

export interface Admin extends AsyncDisposable {
  connections: BrokerConnections;
  /** @throws UsageError if Kafka refuses the topic's configuration */
  createTopic(topic: TopicSpec): Promise<void>;
  topicState(topic: string): Promise<TopicState>;
  clusterId(): Promise<string>;
  /**
   * Partitions with replicas out of sync, internal topics included, as `topic-0`. While fewer brokers than
   * `brokers` are alive, every partition counts. If the partitions are unknown, the only entry says so.
   */
  outOfSync(brokers: number): Promise<string[]>;
  close(): Promise<void>;
}

/** The state of the cluster as its brokers report it: partitions, leaders, ISR, configuration. */
export function openAdmin(
  access: Access,
  clientId: string,
  limits: { requestTimeoutMs?: number; priority?: Priority } = {},
): Admin {
  const connections = brokerConnections(access, { clientId, ...limits });
  const metadata = (topics: string[] | null) =>
    connections.sendToAny((connection) => fetchMetadata(connection, topics));
  const doesAnyBrokerHaveTopics = async () => {
    const answers = await Promise.allSettled(
      access.bootstrapServers.map((server) =>
        connections.send(server, (connection) => fetchMetadata(connection, null)),
      ),
    );
    return answers.some((answer) => answer.status === 'fulfilled' && answer.value.topics.length > 0);
  };
  return {
    connections,
    createTopic: (topic) => createTopic(connections, topic),
    async topicState(topic) {
      const { topics, brokers } = await metadata(topic === '' ? [] : [topic]);
      const found = topics.find(({ name }) => name === topic);
      return {
        topicId: found?.topicId ?? '',
        brokers: brokers.map((broker) => ({ id: broker.nodeId, server: formatServer(broker) })),
        partitions: (found?.partitions ?? [])
          .map((each) => ({
            partition: each.partitionIndex,
            leader: each.leaderId < 0 ? null : each.leaderId,
            leaderEpoch: each.leaderEpoch,
            replicas: each.replicaNodes,
            isr: each.isrNodes,
          }))
          .sort((a, b) => a.partition - b.partition),
      };
    },
    async clusterId() {
      const { clusterId } = await metadata([]);
      if (clusterId) return clusterId;
      throw new EnvironmentError('the brokers do not report a cluster id');
    },
    async outOfSync(brokers) {
      const response = await metadata(null);
      // In ZooKeeper mode, a restarted broker accepts requests before the controller has sent it any
      // metadata. If the metadata arrives while the broker builds a response, the response lists brokers but
      // no topics.
      if (
        response.brokers.length === 0 ||
        (response.topics.length === 0 && (await doesAnyBrokerHaveTopics()))
      )
        return ['a broker has no metadata yet'];
      const areMissing = response.brokers.length < brokers;
      return response.topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ isrNodes, replicaNodes }) => areMissing || isrNodes.length < replicaNodes.length)
          .map(({ partitionIndex }) => `${name}-${partitionIndex}`),
      );
    },
    close: connections.close,
    [Symbol.asyncDispose]: connections.close,
  };
}
