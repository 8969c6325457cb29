/**
 * What a cluster in use has, as far as a login may read it. Unlike an inventory, it asks only one broker for
 * what all of them know.
 */
import type { Connection } from '@platformatic/kafka';
import { isOwn, namePartition } from '../../model/cluster/partitions.ts';
import type { Admin } from './admin.ts';
import { fetchOffer, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { type Config, fetchConfigs, fetchTopicConfigs } from './configuration.ts';
import { type Features, fetchFeatures } from './features.ts';
import { listGroups } from './group-offsets.ts';
import {
  type ByName,
  fetchAcls,
  fetchBrokerConfigs,
  fetchFromEveryBroker,
  fetchGroups,
  fetchQuotas,
  fetchScramUsers,
  fetchTopics,
  type Inventory,
  type Properties,
} from './inventory.ts';
import { findRelease } from './kafka-version.ts';
import { findOtherService } from './other-services.ts';
import {
  errorNamesOf,
  ifAllowed,
  type Request,
  requestTimeoutMs,
  retryRequest,
  sendTo,
  sendWithRetries,
} from './request.ts';

/** Results store these names, and code compares them, so they cannot be reworded. */
type SurveyPart =
  | 'settings of topics'
  | 'settings of brokers'
  | 'committed offsets'
  | 'ACLs'
  | 'quotas'
  | 'SCRAM users';

export interface ClusterSurvey {
  /** A part that may not be read is empty. */
  inventory: Inventory;
  /** These parts, such as "ACLs". */
  denied: SurveyPart[];
  /** The parts that the brokers cannot report, each with the reason. They are empty, too. */
  unsupported: ReadonlyMap<SurveyPart, string>;
  /** The groups without a member. */
  idleGroups: readonly string[];
  /** The replication factor of each partition that is being reassigned, by its name. */
  reassigned: ReadonlyMap<string, number>;
  features: Features;
  /** By id. `settings` are those of its server.properties. */
  brokers: ReadonlyMap<number, { release: string; settings: Properties }>;
}

/** @throws EnvironmentError if brokers do not respond for a minute */
export async function surveyCluster(admin: Admin): Promise<ClusterSurvey> {
  const denied: SurveyPart[] = [];
  const unsupported = new Map<SurveyPart, string>();
  const read = async <T>(part: SurveyPart, empty: T, request: Promise<T>): Promise<T> => {
    try {
      const found = await ifAllowed(request);
      if (found !== undefined) return found;
      denied.push(part);
    } catch (error) {
      unsupported.set(part, explainUnsupported(error as Error));
    }
    return empty;
  };
  const isRead = (part: SurveyPart) => !denied.includes(part) && !unsupported.has(part);
  const ask = <T>(subject: string, request: Request<T>) =>
    sendWithRetries(admin.connections, 'any', `${subject} cannot be listed`, request);
  // The first consumer of a cluster makes Kafka create this topic.
  const isOfOthers = (topic: string) => !isOwn(topic) && topic !== '__consumer_offsets';
  const readConfigs = async (connection: Connection, topics: readonly string[]) => {
    const configs = await fetchTopicConfigs(connection, topics);
    for (const topic of topics.filter((each) => !configs.has(each))) {
      if (!isRead('settings of topics')) break;
      // Any other error means that somebody has just deleted the topic.
      await read('settings of topics', [], fetchConfigs(connection, [{ topic }])).catch(() => {});
    }
    return topics.map((topic): Config => configs.get(topic) ?? new Map());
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
  return {
    inventory,
    denied,
    unsupported,
    idleGroups: brokers.flatMap(({ response }) => response.idleGroups),
    reassigned: new Map([...reassignedFirst, ...(await fetchReassignments(admin.connections))]),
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

async function fetchStaticSettings(connection: Connection, broker: number): Promise<ByName<string | null>> {
  const [config] = await fetchConfigs(connection, [{ broker }]);
  return Object.fromEntries(
    [...config!].flatMap(([key, { value, isStatic }]) =>
      isStatic && !idSettings.includes(key) ? [[key, value]] : [],
    ),
  );
}

/**
 * While a partition is reassigned, the metadata lists its old replicas and its new ones together.
 * @returns by partition name, the smaller of the two replication factors; nothing without a controller, or
 *   without the permission to describe the cluster
 */
async function fetchReassignments(connections: BrokerConnections): Promise<Map<string, number>> {
  const response = await sendTo(connections, 'controller', (connection) =>
    sendRequest(connection, 'ListPartitionReassignments', requestTimeoutMs, null),
  ).catch(() => undefined);
  return new Map(
    (response?.topics ?? []).flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => [
        namePartition(name, partitionIndex),
        replicas.length - Math.max(addingReplicas.length, removingReplicas.length),
      ]),
    ),
  );
}
