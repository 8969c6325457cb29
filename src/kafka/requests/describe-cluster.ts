import { isDeepStrictEqual } from 'node:util';
import type { Connection } from '@platformatic/kafka';
import {
  type ByName,
  type ClusterDescription,
  type ClusterPart,
  type CommittedOffset,
  type DescribedPartition,
  type DescribedTopic,
  decisiveSettings,
  type Inventory,
  type Properties,
} from '../../model/cluster/description.ts';
import { isOwn, namePartition } from '../../model/cluster/partitions.ts';
import { fetchAcls, nameIn } from './acls.ts';
import type { Admin } from './admin.ts';
import { fetchOffer, type ResponseOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { listReplicas, toItems } from './compare-inventory.ts';
import { type Config, type ConfigResource, fetchConfigs, fetchTopicConfigs } from './configuration.ts';
import { fetchFeatures } from './features.ts';
import { fetchOffsetsOfGroups, listGroups, requestCommit, sendToCoordinator } from './group-offsets.ts';
import { findOtherService, findRelease } from './kafka-version.ts';
import { platformatic } from './libraries.ts';
import { fetchQuotas } from './quotas.ts';
import {
  errorNamesOf,
  fetchMetadata,
  ifAllowed,
  ifOffered,
  type Request,
  requestTimeoutMs,
  retryRequest,
  sendTo,
  sendWithRetries,
} from './request.ts';

/**
 * Describes a cluster in use, as far as the login may read it. It asks only one broker for what all of them
 * know.
 * @throws EnvironmentError if brokers do not respond for a minute
 */
export async function surveyCluster(admin: Admin): Promise<ClusterDescription> {
  const denied: ClusterPart[] = [];
  const unsupported = new Map<ClusterPart, string>();
  const read = async <T>(part: ClusterPart, empty: T, request: Promise<T>): Promise<T> => {
    try {
      const found = await ifAllowed(request);
      if (found !== undefined) return found;
      denied.push(part);
    } catch (error) {
      unsupported.set(part, explainUnsupported(error as Error));
    }
    return empty;
  };
  const isRead = (part: ClusterPart) => !denied.includes(part) && !unsupported.has(part);
  const ask = <T>(subject: string, request: Request<T>) =>
    sendWithRetries(admin.connections, 'any', `${subject} cannot be listed`, request);
  // The first consumer of a cluster makes Kafka create this topic.
  const isOfOthers = (topic: string) => !isOwn(topic) && topic !== '__consumer_offsets';
  const readConfigs: ReadConfigs = async (connection, topics) => {
    const configs = await fetchTopicConfigs(connection, topics);
    for (const topic of topics.filter((each) => !configs.has(each))) {
      if (!isRead('settings of topics')) break;
      // Any other error means that somebody has just deleted the topic.
      await read('settings of topics', [], fetchConfigs(connection, [{ topic }])).catch(() => {});
    }
    return configs;
  };
  // Before and after the topics, because a reassignment can begin or end meanwhile.
  const reassignedFirst = await fetchReassignments(admin.connections);
  const inventory = {
    topics: await ask('topics', (connection) => fetchTopics(connection, isOfOthers, readConfigs)),
    brokerConfigs: await read('settings of brokers', {}, fetchBrokerConfigs(admin)),
    groups: await read('committed offsets', {}, fetchGroups(admin, ['kafka-chaos-'], isOfOthers)),
    acls: await read('ACLs', null, ask('ACLs', fetchAcls)),
    quotas: await read('quotas', {}, ask('quotas', fetchQuotas)),
    scramUsers: await read('SCRAM users', {}, ask('SCRAM users', fetchScramUsers)),
  };
  const hasSettings = isRead('settings of brokers');
  const brokers = await retryRequest(
    'the brokers cannot be described',
    () =>
      fetchFromEveryBroker(admin, async (connection, broker) => ({
        release: findRelease(
          await fetchOffer(connection),
          findOtherService({ brokers: [{ host: connection.host ?? '' }] }),
        ),
        idleGroups: isRead('committed offsets') ? await listGroups(connection, ['Empty']) : [],
        settings: hasSettings ? await fetchStaticSettings(connection, broker) : {},
      })),
    ['COORDINATOR_LOAD_IN_PROGRESS'],
  );
  const reassignments = [
    ...(reassignedFirst ?? []),
    ...((await fetchReassignments(admin.connections)) ?? []),
  ];
  return {
    ...inventory,
    topics: addReassignments(inventory.topics, reassignments),
    denied,
    unsupported,
    idleGroups: brokers.flatMap(({ response }) => response.idleGroups),
    features: await retryRequest('the features cannot be listed', () => fetchFeatures(admin.connections)),
    brokers: new Map(brokers.map(({ broker, response }) => [broker, response])),
  };
}

/** @throws the error itself if it has another cause than a request that the broker lacks */
function explainUnsupported(error: Error): string {
  const findRefusal = (name: string) =>
    [error, error.cause].find((each) => errorNamesOf(each).includes(name));
  // A service can offer a request, but only for some kinds of resources.
  if (findRefusal('INVALID_REQUEST')) return 'the brokers refuse the request with INVALID_REQUEST';
  const refusal = findRefusal('UNSUPPORTED_VERSION');
  if (refusal === undefined) throw error;
  return (refusal as Error).message.replace('the broker does', 'the brokers do');
}

/** Since Kafka 3, a broker reports both, whichever of them its file has. */
const idSettings = ['broker.id', 'node.id'];

async function fetchStaticSettings(connection: Connection, broker: number): Promise<Properties> {
  const [config] = await fetchConfigs(connection, [{ broker }]);
  return selectValues(config!, ({ isStatic }, key) => isStatic && !idSettings.includes(key));
}

export type Reassignment = Required<
  Pick<DescribedPartition, 'topic' | 'index' | 'replicas' | 'reassignment'>
>;

/** @returns undefined without a controller, or without the permission to describe the cluster */
export async function fetchReassignments(
  connections: BrokerConnections,
): Promise<Reassignment[] | undefined> {
  const response = await sendTo(connections, 'controller', (connection) =>
    sendRequest(connection, 'ListPartitionReassignments', requestTimeoutMs, null),
  ).catch(() => undefined);
  return response?.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => ({
      topic: name,
      index: partitionIndex,
      replicas: replicas.filter((id) => !removingReplicas.includes(id)).map(String),
      reassignment: { adding: addingReplicas.map(String), removing: removingReplicas.map(String) },
    })),
  );
}

/** While a partition is reassigned, the metadata lists its old replicas and its new ones together. */
export function addReassignments(
  topics: readonly DescribedTopic[],
  reassignments: readonly Reassignment[] = [],
): DescribedTopic[] {
  const byName = new Map(reassignments.map((each) => [namePartition(each.topic, each.index), each]));
  return topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((each) => ({
      ...each,
      ...byName.get(namePartition(each.topic, each.index)),
    })),
  }));
}

/** The description of a configuration is long: this limits a response to some thousand entries. */
const topicsPerRequest = 100;

/**
 * Asks every broker for the data that all of them have a copy of, until the copies agree: a migration may
 * leave a single broker behind.
 * @param options.withoutGroups prefixes of groups that consume at the moment, so that their offsets move
 * @param options.withoutTopics prefixes of temporary topics
 * @throws EnvironmentError if brokers do not respond, or do not agree, for a minute
 */
export async function takeInventory(
  admin: Admin,
  { withoutGroups = [], withoutTopics = [] }: { withoutGroups?: string[]; withoutTopics?: string[] } = {},
): Promise<Inventory> {
  const isIncluded = (topic: string) => !withoutTopics.some((prefix) => topic.startsWith(prefix));
  const readConfigs: ReadConfigs = async (connection, topics) => {
    const configs = await fetchConfigs(
      connection,
      topics.map((topic) => ({ topic })),
    );
    return new Map(topics.map((topic, index) => [topic, configs[index]!]));
  };
  return {
    topics: await fetchAgreed(
      admin,
      'topics',
      (connection) => fetchTopics(connection, isIncluded, readConfigs),
      (topics) => toItems(topics, listReplicas),
    ),
    brokerConfigs: await fetchBrokerConfigs(admin),
    groups: await fetchGroups(admin, withoutGroups, isIncluded),
    acls: await fetchAgreed(admin, 'ACLs', fetchAcls),
    quotas: await fetchAgreed(admin, 'quotas', fetchQuotas),
    // KRaft has no SCRAM users before Kafka 3.5.
    scramUsers: (await ifOffered(fetchAgreed(admin, 'SCRAM users', fetchScramUsers))) ?? {},
  };
}

/** @param select the part of a response on which the brokers have to agree */
async function fetchAgreed<T>(
  admin: Admin,
  subject: string,
  request: Request<T>,
  select = (response: T): unknown => response,
): Promise<T> {
  return await retry(`${subject} cannot be listed`, async () => {
    const responses = await fetchFromEveryBroker(admin, request);
    const [first] = responses;
    if (first === undefined) throw new Error('the cluster has no live broker');
    const other = responses.find(
      ({ response }) => !isDeepStrictEqual(select(response), select(first.response)),
    );
    if (other === undefined) return first.response;
    throw new Error(`brokers ${first.broker} and ${other.broker} return different ${subject}`);
  });
}

async function fetchFromEveryBroker<T>(
  admin: Admin,
  request: (connection: Connection, broker: number) => Promise<T>,
): Promise<{ broker: number; response: T }[]> {
  const { brokers } = await admin.topicState('');
  return await Promise.all(
    brokers.map(async ({ id, server }) => ({
      broker: id,
      response: await admin.connections.send(server, (connection) => request(connection, id)),
    })),
  );
}

type ReadConfigs = (connection: Connection, topics: readonly string[]) => Promise<Map<string, Config>>;

export async function fetchTopics(
  connection: Connection,
  isIncluded: (topic: string) => boolean = () => true,
  readConfigs: ReadConfigs = fetchTopicConfigs,
): Promise<DescribedTopic[]> {
  const metadata = await fetchMetadata(connection, null);
  const listed = metadata.topics.filter(({ name }) => isIncluded(name!));
  const topics: DescribedTopic[] = [];
  for (let at = 0; at < listed.length; at += topicsPerRequest) {
    const batch = listed.slice(at, at + topicsPerRequest);
    const configs = await readConfigs(
      connection,
      batch.map(({ name }) => name!),
    );
    topics.push(...batch.map((topic) => toTopic(topic, configs.get(topic.name!))));
  }
  return topics;
}

function toTopic(
  { name, topicId, isInternal, partitions }: ResponseOf<'Metadata'>['topics'][number],
  config: Config | undefined,
): DescribedTopic {
  return {
    name: name!,
    id: topicId,
    isInternal,
    partitions: partitions
      .map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => ({
        topic: name!,
        index: partitionIndex,
        replicas: replicaNodes.map(String),
        inSync: leaderId < 0 ? [] : Array.from(new Set([leaderId, ...isrNodes]), String),
      }))
      .sort((a, b) => a.index - b.index),
    config: config && ownValues(config),
    effective: config && selectValues(config, (_, key) => decisiveSettings.some((each) => each.key === key)),
  };
}

export const selectValues = (
  config: Config,
  isWanted: (entry: NonNullable<ReturnType<Config['get']>>, key: string) => unknown,
): ByName<string | null> =>
  Object.fromEntries(
    [...config].flatMap(([key, entry]) => (isWanted(entry, key) ? [[key, entry.value]] : [])),
  );

/** The values that were set at run time, and on this resource. */
const ownValues = (config: Config) => selectValues(config, ({ isOverridden }) => isOverridden);

async function fetchBrokerConfigs(admin: Admin): Promise<Inventory['brokerConfigs']> {
  const fetchOwn = async (connection: Connection, resource: ConfigResource) =>
    ownValues((await fetchConfigs(connection, [resource]))[0]!);
  const ofAll = await fetchAgreed(admin, 'configurations of all brokers', (connection) =>
    fetchOwn(connection, 'all-brokers'),
  );
  const ofEach = await retry('configurations of brokers cannot be listed', () =>
    fetchFromEveryBroker(admin, (connection, broker) => fetchOwn(connection, { broker })),
  );
  const all = [
    { name: 'all brokers', values: ofAll },
    ...ofEach.map(({ broker, response }) => ({ name: `broker ${broker}`, values: response })),
  ];
  const changed = all.filter(({ values }) => Object.keys(values).length > 0);
  return Object.fromEntries(changed.map(({ name, values }) => [name, values]));
}

async function fetchGroups(
  admin: Admin,
  without: readonly string[],
  isIncluded: (topic: string) => boolean,
): Promise<Inventory['groups']> {
  const isDenied = (error: string) => error.endsWith('AUTHORIZATION_FAILED');
  // Each broker lists only the groups that it coordinates, so no coordinator has to be looked up.
  const fetchCoordinated = async (connection: Connection) => {
    const wanted = (await listGroups(connection)).filter(
      (id) => !without.some((prefix) => id.startsWith(prefix)),
    );
    const groups: [string, CommittedOffset[]][] = [];
    for await (const [group, committed] of fetchOffsetsOfGroups(connection, wanted, isDenied)) {
      const offsets = committed.filter(({ topic }) => isIncluded(topic));
      if (offsets.length > 0) groups.push([group, offsets]);
    }
    return groups;
  };
  const answers = await retry('the offsets of groups cannot be listed', () =>
    fetchFromEveryBroker(admin, fetchCoordinated),
  );
  return Object.fromEntries(answers.flatMap(({ response }) => response));
}

/** Also waits until coordinators have loaded their logs, and brokers know of new and deleted topics. */
function retry<T>(failure: string, attempt: () => Promise<T>): Promise<T> {
  const transient = ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR'];
  return retryRequest(failure, attempt, [...transient, 'UNKNOWN_TOPIC_OR_PARTITION']);
}

async function fetchScramUsers(connection: Connection): Promise<Inventory['scramUsers']> {
  const { results } = await sendRequest(connection, 'DescribeUserScramCredentials', []);
  return Object.fromEntries(
    results.map(({ user, credentialInfos }) => {
      const iterations = credentialInfos.map((each) => [
        nameIn(platformatic.ScramMechanisms, each.mechanism),
        each.iterations,
      ]);
      return [user, Object.fromEntries(iterations)];
    }),
  );
}

/** Commits like a consumer with manually assigned partitions that has stopped since. */
export async function commitOffsets(
  admin: Admin,
  group: string,
  name: string,
  byPartition: ReadonlyMap<number, number>,
): Promise<void> {
  await retry('offsets cannot be committed', () =>
    sendToCoordinator(admin.connections, group, (connection) =>
      requestCommit(connection, group, name, byPartition),
    ),
  );
}
