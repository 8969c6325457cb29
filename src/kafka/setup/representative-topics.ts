/**
 * Chooses the topics of a test cluster. Topics of one kind survive the same failures, so one can stand for
 * all.
 */
import type { SetupTopic } from '../../model/cluster/setup.ts';

export interface Representative extends SetupTopic {
  /** How many further topics it stands for. */
  others: number;
}

export interface TopicContext {
  /** Of the test cluster. */
  brokers: number;
  brokerSettings: Readonly<Record<string, string>>;
  /** Topics that an application uses by name. */
  needed?: readonly string[];
  /** An accepted topic must not stand for one that is judged. */
  isAccepted?(name: string): boolean;
}

/** Up to this number, all topics are created. */
const fewTopics = 20;
const maxPartitions = 6;

export function chooseRepresentatives(
  topics: readonly SetupTopic[],
  context: TopicContext,
): Representative[] {
  const { needed = [], isAccepted } = context;
  const describeKind = (topic: SetupTopic): string => {
    const { name, replicationFactor, config } = topic;
    if (topics.length <= fewTopics || needed.includes(name)) return name;
    const policies = [config['unclean.leader.election.enable'], config['cleanup.policy']];
    return JSON.stringify([replicationFactor, getMinIsr(topic, context), ...policies, isAccepted?.(name)]);
  };
  return Array.from(Map.groupBy(topics, describeKind).values(), (same) => ({
    ...scaleTopic(same[0]!, context),
    others: same.length - 1,
  }));
}

/**
 * The replication of most topics, if any can survive the loss of a broker. The other topics are judged by
 * name.
 */
export function findTypicalReplication(
  topics: readonly SetupTopic[],
  context: TopicContext,
): { replicationFactor: number; minIsr: number } | undefined {
  const replicated = topics
    .map((topic) => scaleTopic(topic, context))
    .map((topic) => ({ replicationFactor: topic.replicationFactor, minIsr: getMinIsr(topic, context) }))
    .filter(({ replicationFactor, minIsr }) => minIsr < replicationFactor);
  const kinds = [...Map.groupBy(replicated, (each) => JSON.stringify(each)).values()];
  return kinds.sort((a, b) => b.length - a.length)[0]?.[0];
}

const getMinIsr = ({ config }: SetupTopic, { brokerSettings }: TopicContext): number =>
  Number(config['min.insync.replicas'] ?? brokerSettings['min.insync.replicas'] ?? 1);

/** Every broker gets a replica, so that it does not depend on chance whether a fault hits the topic. */
function scaleTopic(topic: SetupTopic, context: TopicContext): SetupTopic {
  const { brokers } = context;
  const fewest = topic.replicationFactor < brokers ? brokers : 1;
  const partitions = Math.max(fewest, Math.min(topic.partitions, maxPartitions));
  return { ...fitTopicReplicas(topic, context), partitions };
}

/** The number of brokers that can be away before writes stop remains. */
export function fitTopicReplicas(topic: SetupTopic, context: TopicContext): SetupTopic {
  const { brokers } = context;
  if (topic.replicationFactor <= brokers) return topic;
  const minIsr = Math.max(1, brokers - (topic.replicationFactor - getMinIsr(topic, context)));
  const config = { ...topic.config, 'min.insync.replicas': String(minIsr) };
  return { ...topic, replicationFactor: brokers, config };
}
