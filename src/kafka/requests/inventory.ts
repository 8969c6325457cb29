/**
 * Everything in a cluster that has to survive a migration: topics, configurations, committed offsets, ACLs,
 * quotas and SCRAM users. Leaders and ISR are left out, because they change by themselves.
 *
 * Data that every broker has a copy of is requested from every broker, until all copies agree: a migration
 * may leave a single broker behind.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type Acl,
  AclOperations,
  AclPermissionTypes,
  type Connection,
  ResourcePatternTypes,
  ResourceTypes,
  ScramMechanisms,
} from '@platformatic/kafka';
import type { Admin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { type Config, type ConfigResource, fetchConfigs } from './configuration.ts';
import { fetchOffsetsOfGroups, listGroups, sendToCoordinator } from './group-offsets.ts';
import { errorNamesOf, fetchMetadata, ifOffered, type Request, retryRequest } from './request.ts';

export type ByName<T> = Readonly<Record<string, T>>;

/** Sensitive values are null. */
export type Properties = ByName<string | number | null>;

export interface Inventory {
  /**
   * The id, the replicas of each partition (`partition 0` is `on 1,2,3`), and the topic's own configuration.
   */
  topics: ByName<Properties>;
  /** Values set at run time, by `broker 1` and `all brokers`; brokers without any are left out. */
  brokerConfigs: ByName<Properties>;
  /** Committed offsets; groups without any are left out. */
  groups: ByName<Properties>;
  /** One text for each ACL, sorted; null if the cluster has no authorizer. */
  acls: readonly string[] | null;
  /** By entity, such as `client-id c, user <default>`. */
  quotas: ByName<Properties>;
  /** The iterations of each mechanism; Kafka does not return passwords. */
  scramUsers: ByName<Properties>;
  /** What users may do, by user (permissions.ts); missing in a cluster where everybody may do everything. */
  permissions?: ByName<Properties>;
}

/** The description of a configuration is long: this limits a response to some thousand entries. */
const topicsPerRequest = 100;

/**
 * @param options.withoutGroups prefixes of groups that consume at the moment, so that their offsets move
 * @param options.withoutTopics prefixes of temporary topics
 * @throws EnvironmentError if brokers do not respond, or do not agree, for a minute
 */
export async function takeInventory(
  admin: Admin,
  { withoutGroups = [], withoutTopics = [] }: { withoutGroups?: string[]; withoutTopics?: string[] } = {},
): Promise<Inventory> {
  const isIncluded = (topic: string) => !withoutTopics.some((prefix) => topic.startsWith(prefix));
  return {
    topics: await fetchAgreed(admin, 'topics', (connection) => fetchTopics(connection, isIncluded)),
    brokerConfigs: await fetchBrokerConfigs(admin),
    groups: await fetchGroups(admin, withoutGroups, isIncluded),
    acls: await fetchAgreed(admin, 'ACLs', fetchAcls),
    quotas: await fetchAgreed(admin, 'quotas', fetchQuotas),
    // KRaft has no SCRAM users before Kafka 3.5.
    scramUsers: (await ifOffered(fetchAgreed(admin, 'SCRAM users', fetchScramUsers))) ?? {},
  };
}

async function fetchAgreed<T>(admin: Admin, subject: string, request: Request<T>): Promise<T> {
  return await retry(`${subject} cannot be listed`, async () => {
    const responses = await fetchFromEveryBroker(admin, request);
    const [first] = responses;
    if (first === undefined) throw new Error('the cluster has no live broker');
    const other = responses.find(({ response }) => !isDeepStrictEqual(response, first.response));
    if (other === undefined) return first.response;
    throw new Error(`brokers ${first.broker} and ${other.broker} return different ${subject}`);
  });
}

export async function fetchFromEveryBroker<T>(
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

export async function fetchTopics(
  connection: Connection,
  isIncluded: (topic: string) => boolean,
  readConfigs = (connection: Connection, topics: readonly string[]) =>
    fetchConfigs(
      connection,
      topics.map((topic) => ({ topic })),
    ),
): Promise<Inventory['topics']> {
  const metadata = await fetchMetadata(connection, null);
  const topics = metadata.topics.filter(({ name }) => isIncluded(name!));
  const configs: Config[] = [];
  for (let at = 0; at < topics.length; at += topicsPerRequest) {
    const some = topics.slice(at, at + topicsPerRequest).map(({ name }) => name!);
    configs.push(...(await readConfigs(connection, some)));
  }
  return Object.fromEntries(
    topics.map(({ name, topicId, partitions }, index) => {
      const replicas = partitions.map((each) => [
        `partition ${each.partitionIndex}`,
        `on ${each.replicaNodes.join(',')}`,
      ]);
      return [name, { id: topicId, ...Object.fromEntries(replicas), ...ownValues(configs[index]!) }];
    }),
  );
}

/** The values that were set at run time, and on this resource. */
function ownValues(config: Config): Properties {
  const own = [...config].filter(([, { isOverridden }]) => isOverridden);
  return Object.fromEntries(own.map(([key, { value }]) => [key, value]));
}

export async function fetchBrokerConfigs(admin: Admin): Promise<Inventory['brokerConfigs']> {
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

export async function fetchGroups(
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
    const groups: [string, Properties][] = [];
    for await (const [group, committed] of fetchOffsetsOfGroups(connection, wanted, isDenied)) {
      const offsets = committed
        .filter(({ topic }) => isIncluded(topic))
        .map(({ topic, partition, offset }) => [`offset of ${topic}-${partition}`, offset]);
      if (offsets.length > 0) groups.push([group, Object.fromEntries(offsets)]);
    }
    return groups;
  };
  const answers = await retry('the offsets of groups cannot be listed', () =>
    fetchFromEveryBroker(admin, fetchCoordinated),
  );
  return Object.fromEntries(answers.flatMap(({ response }) => response));
}

/** Sends a request to the coordinator of a group, and retries while there is none or it loads its log. */
export async function requestCoordinator<T>(
  admin: Admin,
  failure: string,
  group: string,
  request: Request<T>,
): Promise<T> {
  return await retry(failure, () => sendToCoordinator(admin.connections, group, request));
}

/** Also waits until coordinators have loaded their logs, and brokers know of new and deleted topics. */
function retry<T>(failure: string, attempt: () => Promise<T>): Promise<T> {
  const transient = ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR'];
  return retryRequest(failure, attempt, [...transient, 'UNKNOWN_TOPIC_OR_PARTITION']);
}

const anyAcl = {
  resourceType: ResourceTypes.ANY,
  resourceName: null,
  resourcePatternType: ResourcePatternTypes.ANY,
  principal: null,
  host: null,
  operation: AclOperations.ANY,
  permissionType: AclPermissionTypes.ANY,
};

export async function fetchAcls(connection: Connection): Promise<Inventory['acls']> {
  try {
    const { resources } = await sendRequest(connection, 'DescribeAcls', anyAcl);
    return resources
      .flatMap(({ acls, ...resource }) => acls.map((each) => describeAcl({ ...resource, ...each })))
      .sort();
  } catch (error) {
    if (errorNamesOf(error).includes('SECURITY_DISABLED')) return null;
    throw error;
  }
}

/** The key of an ACL, which other code parses: "User:a from host * ALLOW READ on TOPIC orders (LITERAL)". */
export function describeAcl(acl: Acl): string {
  const right = `${nameIn(AclPermissionTypes, acl.permissionType)} ${nameIn(AclOperations, acl.operation)}`;
  const resource = `${nameIn(ResourceTypes, acl.resourceType)} ${acl.resourceName}`;
  const pattern = nameIn(ResourcePatternTypes, acl.resourcePatternType);
  return `${acl.principal} from host ${acl.host} ${right} on ${resource} (${pattern})`;
}

/** Whether an ACL of `describeAcl` denies something. */
export const isDeny = (acl: string): boolean => acl.includes(' DENY ');

/** The name of the topic, group or other resource in an ACL of `describeAcl`. */
export const getAclResource = (acl: string): string | undefined => / on [A-Z_]+ (.+) \(\w+\)$/.exec(acl)?.[1];

/** The name of a value in one of the library's enumerations; an unknown value stays a number. */
function nameIn(names: ByName<number>, value: number): string {
  return Object.keys(names).find((name) => names[name] === value) ?? String(value);
}

export async function fetchQuotas(connection: Connection): Promise<Inventory['quotas']> {
  // No filter, and not strict: all entities.
  const { entries } = await sendRequest(connection, 'DescribeClientQuotas', [], false);
  return Object.fromEntries(
    (entries ?? []).map(({ entity, values }) => [
      describeEntity(entity),
      Object.fromEntries(values.map(({ key, value }) => [key, value])),
    ]),
  );
}

/** The entity of a quota: "client-id c, user <default>". */
export function describeEntity(
  entity: readonly { entityType: string; entityName?: string | null | undefined }[],
): string {
  return entity
    .map(({ entityType, entityName }) => `${entityType} ${entityName ?? '<default>'}`)
    .sort()
    .join(', ');
}

export async function fetchScramUsers(connection: Connection): Promise<Inventory['scramUsers']> {
  const { results } = await sendRequest(connection, 'DescribeUserScramCredentials', []);
  return Object.fromEntries(
    results.map(({ user, credentialInfos }) => {
      const iterations = credentialInfos.map((each) => [
        nameIn(ScramMechanisms, each.mechanism),
        each.iterations,
      ]);
      return [user, Object.fromEntries(iterations)];
    }),
  );
}
