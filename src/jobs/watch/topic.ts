import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../base/errors.ts';
import type { FoundCluster } from '../../drivers/attached/find-cluster.ts';
import { listAllowed } from '../../kafka/requests/acls.ts';
import type { Admin } from '../../kafka/requests/admin.ts';
import { isOffered } from '../../kafka/requests/apis.ts';
import { describeConfig } from '../../kafka/requests/configuration.ts';
import { endOffsets } from '../../kafka/requests/final-reader.ts';
import { findLeaders } from '../../kafka/requests/log-requests.ts';
import { requireSupported } from '../../kafka/requests/needed-requests.ts';
import { isLastRecordForeign } from '../../kafka/requests/partition-reader.ts';
import { ifAvailable } from '../../kafka/requests/request.ts';
import { explainRefusedTopic } from '../../kafka/requests/topics.ts';
import { countPlacedByKafka, type SpreadTopic } from './placement.ts';

export interface WatchedTopic extends SpreadTopic {
  isNew: boolean;
  /** Whether the login may alter topics with this name. */
  mayAddPartitions: boolean;
  /** By partition, where the records of this watch begin. */
  firstOffsets: ReadonlyMap<number, number>;
  /** The brokers that lead none of its partitions. */
  uncovered: number[];
}

/** Records must outlive the watch, and must not stay for ever if the topic does. */
const config = { 'cleanup.policy': 'delete', 'retention.ms': String(7 * 24 * 3_600_000) };

/**
 * Creates nothing.
 * @throws UsageError if Kafka would refuse the topic, or the login could not use it and delete it
 */
export async function planNewTopic(admin: Admin, cluster: FoundCluster, name: string): Promise<WatchedTopic> {
  const { brokers, offer } = cluster;
  requireSupported(
    offer,
    'newTopic',
    'which kafka-chaos needs for a temporary test topic; specify an empty topic with --topic',
  );
  const settings = await ifAvailable(describeConfig(admin, { broker: brokers[0]!.id }));
  const advice = 'or specify an empty topic with --topic';
  if (settings?.get('delete.topic.enable')?.value === 'false')
    throw new UsageError(
      `kafka-chaos needs a temporary test topic, but would be unable to delete it, because delete.topic.enable=false; change this setting, ${advice}`,
    );
  const brokerDefault = Number(settings?.get('default.replication.factor')?.value ?? 1);
  const replicationFactor = Math.min(brokers.length, Math.max(3, brokerDefault));
  const mayAddPartitions =
    isOffered(offer, 'CreatePartitions') && (await findMissing(cluster, name, ['ALTER'])).length === 0;
  const placedByKafka = countPlacedByKafka(brokers, mayAddPartitions);
  const topic = { name, partitions: brokers.length, placedByKafka, replicationFactor, config };
  const refusal = await explainRefusedTopic(admin.connections, { ...topic, partitions: placedByKafka });
  const needed = ['READ', 'WRITE', 'DELETE'] as const;
  const missing = [
    ...(refusal?.includes('AUTHORIZATION_FAILED') ? ['Create'] : []),
    ...(await findMissing(cluster, name, needed)),
  ];
  if (missing.length > 0) {
    const lack = describeLack(cluster, missing, 'topics with the prefix kafka-chaos-');
    throw new UsageError(`${lack}; grant the missing permissions, ${advice}`);
  }
  if (refusal !== undefined)
    throw new UsageError(`Kafka refuses to create the topic ${name} (${refusal}); fix the cause, ${advice}`);
  return { ...topic, isNew: true, mayAddPartitions, firstOffsets: new Map(), uncovered: [] };
}

/** Longer than the pause between two records of another watch. */
const quietForMs = 1_200;

export const hasForeignRecords = 'contains records from another program';

/**
 * @throws UsageError if the topic cannot be used, or others use it: their consumers would get records that
 *   they cannot read
 */
export async function inspectNamedTopic(
  admin: Admin,
  cluster: FoundCluster,
  name: string,
): Promise<WatchedTopic> {
  const missing = await findMissing(cluster, name, ['READ', 'WRITE']);
  if (missing.length > 0) throw new UsageError(describeLack(cluster, missing, `topic ${name}`));
  const { partitions } = await admin.topicState(name);
  if (partitions.length === 0) {
    throw new UsageError(`there is no topic ${name}; create it with ${cluster.brokers.length} partitions`);
  }
  const refuse = (reason: string) =>
    new UsageError(`topic ${name} ${reason}; specify a topic that nobody else uses`);
  const settings = await ifAvailable(describeConfig(admin, { topic: name }));
  if (settings?.get('cleanup.policy')?.value?.includes('compact')) throw refuse('is compacted');
  const firstOffsets = await endOffsets(admin, name);
  for (const source of await findLeaders(admin, name)) {
    if (await isLastRecordForeign(admin.connections, source, firstOffsets.get(source.partition)!))
      throw refuse(hasForeignRecords);
  }
  await sleep(quietForMs);
  const later = await endOffsets(admin, name);
  if ([...later].some(([partition, end]) => end !== firstOffsets.get(partition)))
    throw refuse('is being written to by another producer');
  return {
    name,
    partitions: partitions.length,
    placedByKafka: partitions.length,
    replicationFactor: Math.min(...partitions.map(({ replicas }) => replicas.length)),
    config: {},
    isNew: false,
    mayAddPartitions: false,
    firstOffsets,
    uncovered: cluster.brokers
      .map(({ id }) => id)
      .filter((id) => !partitions.some(({ leader }) => leader === id)),
  };
}

/** In the spelling of kafka-acls.sh. */
async function findMissing(
  { access }: FoundCluster,
  topic: string,
  needed: readonly string[],
): Promise<string[]> {
  const allowed: string[] = await listAllowed(access, topic);
  return needed
    .filter((each) => !allowed.includes(each))
    .map((each) => each[0] + each.slice(1).toLowerCase());
}

const describeLack = ({ access }: FoundCluster, missing: readonly string[], resource: string) =>
  `${access.login?.username ?? 'this client'} lacks ${missing.join(', ')} permission on ${resource}`;
