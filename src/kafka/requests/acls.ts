import { randomUUID } from 'node:crypto';
import type { Acl, AclOperations, AclPermissionTypes, Connection, ResourceTypes } from '@platformatic/kafka';
import type { Access } from '../../model/cluster/access.ts';
import { errorCodes } from '../../model/cluster/broker-errors.ts';
import { type AclRule, type ByName, formatAcl } from '../../model/cluster/description.ts';
import { type Admin, openAdmin } from './admin.ts';
import { sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { fetchOffsets } from './group-offsets.ts';
import { platformatic } from './libraries.ts';
import { errorNamesOf, fetchMetadata, ifAllowed, type Request, sendWithRetries } from './request.ts';

type Operation = keyof typeof AclOperations;
type Resource = keyof typeof ResourceTypes;

export const acl = (
  principal: string,
  [permission, operation]: [keyof typeof AclPermissionTypes, Operation],
  [resource, resourceName]: [Resource, string],
  { isPrefix = false, host = '*' }: { isPrefix?: boolean; host?: string } = {},
): Acl => ({
  principal: `User:${principal}`,
  host,
  resourceType: platformatic.ResourceTypes[resource],
  resourceName,
  resourcePatternType: platformatic.ResourcePatternTypes[isPrefix ? 'PREFIXED' : 'LITERAL'],
  operation: platformatic.AclOperations[operation],
  permissionType: platformatic.AclPermissionTypes[permission],
});

/** What applications do with their own data. The cluster and its brokers are not among it. */
const operationsOfApplications: readonly [Resource, readonly Operation[]][] = [
  ['TOPIC', ['READ', 'WRITE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'CREATE', 'DELETE']],
  // Where a share group begins to read is a setting of the group, which consumers change.
  ['GROUP', ['READ', 'DESCRIBE', 'DELETE', 'ALTER_CONFIGS']],
  ['TRANSACTIONAL_ID', ['WRITE', 'DESCRIBE']],
];

export const aclsOfApplications = (principal: string): Acl[] =>
  operationsOfApplications.flatMap(([resource, operations]) =>
    operations.map((operation) => acl(principal, ['ALLOW', operation], [resource, '*'])),
  );

/** Brokers report this if their version of Metadata has no permissions. */
const notReported = -(2 ** 31);

/**
 * What the client may do with a topic, by Kafka's names of the operations. If the broker does not say, that
 * is everything.
 */
export async function listAllowed(access: Access, topic: string): Promise<Operation[]> {
  await using admin = openAdmin(access, 'kafka-chaos-access');
  const bits = await admin.connections.sendToAny(async (connection) => {
    const { topics } = await fetchMetadata(connection, [topic], { listAllowed: true });
    const [found] = topics;
    // Every other permission for a topic includes this one: to describe it. The topic need not exist.
    return found === undefined || found.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED
      ? 0
      : found.topicAuthorizedOperations;
  });
  return (Object.keys(platformatic.AclOperations) as Operation[]).filter(
    (operation) => bits === notReported || bits & (1 << platformatic.AclOperations[operation]),
  );
}

/** Whether every broker has the rule. From then on, each of them applies it. */
export async function isAclKnown({ connections, topicState }: Admin, rule: Acl): Promise<boolean> {
  try {
    const { brokers } = await topicState('');
    const answers = brokers.map(({ server }) =>
      connections.send(server, (connection) => sendRequest(connection, 'DescribeAcls', rule)),
    );
    return (await Promise.all(answers)).every(({ resources }) => resources.length > 0);
  } catch {
    // Another fault may keep a broker from answering.
    return false;
  }
}

/** @returns false if the cluster has no authorizer */
export const createAcls = (admin: Admin, acls: Acl[]): Promise<boolean> =>
  changeAcls(admin, 'created', (connection) => sendRequest(connection, 'CreateAcls', acls));

/** @returns false if the cluster has no authorizer */
export const deleteAcls = (admin: Admin, acls: Acl[]): Promise<boolean> =>
  changeAcls(admin, 'deleted', (connection) => sendRequest(connection, 'DeleteAcls', acls));

async function changeAcls(admin: Admin, change: string, request: Request<unknown>): Promise<boolean> {
  try {
    await sendWithRetries(admin.connections, 'controller', `ACLs cannot be ${change}`, request);
    return true;
  } catch (error) {
    if (errorNamesOf((error as Error).cause).includes('SECURITY_DISABLED')) return false;
    throw error;
  }
}

const matchAnyAcl = () => ({
  resourceType: platformatic.ResourceTypes.ANY,
  resourceName: null,
  resourcePatternType: platformatic.ResourcePatternTypes.ANY,
  principal: null,
  host: null,
  operation: platformatic.AclOperations.ANY,
  permissionType: platformatic.AclPermissionTypes.ANY,
});

/** @returns the rules in the order of their texts; null if the cluster has no authorizer */
export async function fetchAcls(connection: Connection): Promise<AclRule[] | null> {
  try {
    const { resources } = await sendRequest(connection, 'DescribeAcls', matchAnyAcl());
    return resources
      .flatMap(({ acls, ...resource }) => acls.map((each) => toAclRule({ ...resource, ...each })))
      .sort((a, b) => (formatAcl(a) < formatAcl(b) ? -1 : 1));
  } catch (error) {
    if (errorNamesOf(error).includes('SECURITY_DISABLED')) return null;
    throw error;
  }
}

export const toAclRule = (acl: Acl): AclRule => ({
  principal: acl.principal,
  host: acl.host,
  permission: acl.permissionType === platformatic.AclPermissionTypes.DENY ? 'DENY' : 'ALLOW',
  operation: nameIn(platformatic.AclOperations, acl.operation),
  resourceType: nameIn(platformatic.ResourceTypes, acl.resourceType),
  resourceName: acl.resourceName,
  patternType: nameIn(platformatic.ResourcePatternTypes, acl.resourcePatternType),
});

/** The name of a value in one of the library's enumerations; an unknown value stays a number. */
export function nameIn(names: ByName<number>, value: number): string {
  return Object.keys(names).find((name) => names[name] === value) ?? String(value);
}

/**
 * What a login can see. Kafka leaves the topics and groups that it may not describe out of its lists, without
 * an error.
 */
export interface Visibility {
  allTopics: boolean;
  allGroups: boolean;
}

/** Asks for a topic and a group that do not exist. Only a permission for all names can cover them. */
export async function findVisibility(connections: BrokerConnections): Promise<Visibility> {
  const name = randomUUID();
  const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, [name]));
  // A broker checks the permission before it finds that it is not the coordinator.
  const offsets = await ifAllowed(
    connections.sendToAny((connection) => fetchOffsets(connection, name)),
  ).catch(() => []);
  return {
    allTopics: topics[0]?.errorCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED,
    allGroups: offsets !== undefined,
  };
}
