/**
 * Creates a topic with a leader on every broker.
 *
 * The request has a number of partitions and a replication factor, and never a list of replicas. With such a
 * list, Kafka gives a `create.topic.policy` null for both numbers. A policy that does not expect this throws,
 * and the active KRaft controller resigns.
 */
import type { Admin } from '../../kafka/requests/admin.ts';
import { addPartitions, type TopicSpec } from '../../kafka/requests/topics.ts';
import { waitForFullIsr } from '../../runner/conditions.ts';

interface Broker {
  id: number;
  rack: string | null;
}

export interface SpreadTopic extends Omit<TopicSpec, 'replicas'> {
  /**
   * How many of the partitions Kafka places. The others are added afterwards, on the brokers that lead none.
   */
  placedByKafka: number;
}

const readyWithinMs = 30_000;

/**
 * Without racks, Kafka gives each broker one leader. With racks, it only gives each rack one: on three racks
 * of three brokers, three brokers can lead all nine partitions.
 */
export function countPlacedByKafka(brokers: readonly Broker[], mayAddPartitions: boolean): number {
  const hasRacks = brokers.every(({ rack }) => rack !== null);
  const racks = new Set(brokers.map(({ rack }) => rack)).size;
  return hasRacks && racks > 1 && mayAddPartitions ? racks : brokers.length;
}

/** @throws UsageError or EnvironmentError if Kafka refuses the topic */
export async function createSpreadTopic(
  admin: Admin,
  { placedByKafka, ...topic }: SpreadTopic,
  brokers: readonly Broker[],
  signal: AbortSignal,
): Promise<void> {
  await admin.createTopic({ ...topic, partitions: placedByKafka });
  await waitForFullIsr(admin, topic.name, readyWithinMs, signal);
  if (placedByKafka === topic.partitions) return;
  const leaders = (await admin.topicState(topic.name)).partitions.map(({ replicas }) => replicas[0]);
  const missing = assignReplicas(brokers, topic.replicationFactor)
    .filter(([leader]) => !leaders.includes(leader))
    .slice(0, topic.partitions - placedByKafka);
  await addPartitions(admin.connections, topic.name, placedByKafka, missing);
  await waitForFullIsr(admin, topic.name, readyWithinMs, signal);
}

/**
 * Each broker leads one partition. Its followers are the next brokers, in other racks as long as there are
 * any.
 */
export function assignReplicas(brokers: readonly Broker[], count: number): number[][] {
  return brokers.map((_, leader) => {
    const inTurn = [...brokers.slice(leader), ...brokers.slice(0, leader)];
    const firstOfRacks = inTurn.filter(({ rack }, i) => inTurn.findIndex((each) => each.rack === rack) === i);
    return [...new Set([...firstOfRacks, ...inTurn])].slice(0, count).map(({ id }) => id);
  });
}
