/**
 * What each user may really do: every operation is tried with the login of the user. The list of ACLs is not
 * enough, because a lost authorizer, or a forgotten super user, changes nothing in it.
 */

import type { Acl, Connection } from '@platformatic/kafka';
import { acl } from '../../../kafka/requests/acls.ts';
import { type Admin, openAdmin } from '../../../kafka/requests/admin.ts';
import { sendRequest } from '../../../kafka/requests/apis.ts';
import { fetchPage, findLeaders, type Source } from '../../../kafka/requests/log-requests.ts';
import { encodePayload } from '../../../kafka/requests/payload.ts';
import { errorNamesOf, requestTimeoutMs, retryRequest } from '../../../kafka/requests/request.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { type Access, accessThrough } from '../../../model/cluster/access.ts';
import type { ByName, Properties } from '../../../model/cluster/description.ts';

/** The topic with which the permissions are tried. */
export const triedTopic: TopicSpec = {
  name: 'tried-permissions',
  partitions: 1,
  replicationFactor: 3,
  config: {},
};

/** Each user has other permissions. Without an ACL, a user has none. */
export const getPermissions = (): ByName<readonly Acl[]> => ({
  reader: [acl('reader', ['ALLOW', 'READ'], ['TOPIC', triedTopic.name])],
  writer: [acl('writer', ['ALLOW', 'WRITE'], ['TOPIC', 'tried-'], { isPrefix: true })],
  stranger: [],
});

/** Nobody has this name, so the rule would grant nothing. */
const getEmptyRule = (): Acl => acl('nobody', ['ALLOW', 'READ'], ['TOPIC', triedTopic.name]);
const anyBroker = { resourceType: 4, resourceName: '' } as const;

/** Nothing is changed: the configuration is only validated. */
const operations: ByName<(connection: Connection, leader: Source) => Promise<unknown>> = {
  write: (connection, { topic, partition }) =>
    sendRequest(connection, 'Produce', -1, requestTimeoutMs, [
      { topic, partition, value: encodePayload('permission') },
    ]),
  read: (connection, leader) => fetchPage(connection, leader, 0, 'read_uncommitted'),
  'see the configuration of brokers': (connection) =>
    sendRequest(connection, 'DescribeConfigs', [{ ...anyBroker, configurationKeys: null }], false, false),
  'change the configuration of brokers': (connection) =>
    sendRequest(connection, 'IncrementalAlterConfigs', [{ ...anyBroker, configs: [] }], true),
  'grant permissions': (connection) => sendRequest(connection, 'CreateAcls', [getEmptyRule()]),
};

/**
 * @param users how each user gets in
 * @returns for each user `allowed`, or Kafka's name of the error, by operation
 * @throws EnvironmentError if the leader of the topic does not answer for a minute
 */
export async function tryPermissions(
  admin: Admin,
  users: ReadonlyMap<string, Access>,
): Promise<ByName<Properties>> {
  const found: [string, Properties][] = [];
  for (const [user, access] of users) {
    const failure = `the permissions of ${user} cannot be checked`;
    const answers = await retryRequest(failure, async () => {
      const [leader] = await findLeaders(admin, triedTopic.name);
      await using own = openAdmin(accessThrough(access, leader!.server), 'kafka-chaos-permissions');
      const each = Object.entries(operations).map(async ([name, operation]): Promise<[string, string]> => {
        const answer = await own.connections
          .send(leader!.server, (connection) => operation(connection, leader!))
          .then(() => 'allowed', nameRefusal);
        return [name, answer];
      });
      return Object.fromEntries(await Promise.all(each));
    });
    found.push([user, answers]);
  }
  return Object.fromEntries(found);
}

/** Any other error passes by itself, and the operation is tried again. */
function nameRefusal(error: unknown): string {
  const names = errorNamesOf(error);
  // In KRaft the controllers decide this.
  if (names.includes('SECURITY_DISABLED')) return 'impossible, because the controllers have no authorizer';
  const refusal = names.find((name) => name.endsWith('AUTHORIZATION_FAILED'));
  if (refusal === undefined) throw error;
  return refusal;
}
