/**
 * Seeds a fresh cluster with examples of everything that a migration has to keep. They affect no client: the
 * users do not exist, and the quotas are never reached.
 */

import type { Acl } from '@platformatic/kafka';
import { sum } from 'd3-array';
import { UsageError } from '../../../base/errors.ts';
import { pluralize } from '../../../base/text/words.ts';
import { acl, createAcls, toAclRule } from '../../../kafka/requests/acls.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { registeredBrokers } from '../../../kafka/requests/administration.ts';
import { type ArgumentsOf, sendRequest } from '../../../kafka/requests/apis.ts';
import { alterConfig } from '../../../kafka/requests/configuration.ts';
import { commitOffsets, takeInventory } from '../../../kafka/requests/describe-cluster.ts';
import { describeEntity } from '../../../kafka/requests/quotas.ts';
import { retryRequest, sendWithRetries } from '../../../kafka/requests/request.ts';
import { createTopicsTogether, type TopicSpec } from '../../../kafka/requests/topics.ts';
import { formatAcl } from '../../../model/cluster/description.ts';
import { getPermissions, triedTopic } from './permissions.ts';

export const seededGroup = 'seeded-group';

/** A smaller cluster gets fewer replicas. */
const defaultTopics: readonly TopicSpec[] = [
  {
    name: 'seeded-orders',
    partitions: 6,
    replicationFactor: 3,
    config: { 'min.insync.replicas': '2', 'retention.ms': '259200000' },
  },
  {
    name: 'seeded-customers',
    partitions: 3,
    replicationFactor: 3,
    config: { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.3' },
  },
  {
    name: 'seeded-audit',
    partitions: 1,
    replicationFactor: 2,
    config: { 'cleanup.policy': 'compact,delete', 'message.timestamp.type': 'LogAppendTime' },
  },
  { name: 'seeded-plain', partitions: 4, replicationFactor: 1, config: {} },
];

/** A name that ZooKeeper has to escape. */
const distinguishedName = 'CN=seeded,OU=orders & returns';
/** An address reserved for documentation (RFC 5737). */
const unusedAddress = '192.0.2.1';

/** Just below the defaults, so that they limit nothing. Every mode can alter them at run time. */
const allBrokersConfig = { 'max.connections.per.ip': '2147483646' };
const oneBrokerConfig = { 'max.connections': '2147483646' };
export const seededBrokerKeys: readonly string[] = Object.keys({ ...allBrokersConfig, ...oneBrokerConfig });

type Quota = ArgumentsOf<'AlterClientQuotas'>[0][number];

const limit = (key: Quota['ops'][number]['key'], value: number) => ({ key, value, remove: false }) as const;

const quotas: Quota[] = [
  {
    entities: [{ entityType: 'user', entityName: distinguishedName }],
    ops: [limit('producer_byte_rate', 1_048_576), limit('consumer_byte_rate', 2_097_152)],
  },
  {
    entities: [
      { entityType: 'user', entityName: 'seeded-user' },
      { entityType: 'client-id', entityName: 'seeded-client' },
    ],
    ops: [limit('request_percentage', 12.5)],
  },
  // The default for all clients: 1 TB/s is out of reach.
  {
    entities: [{ entityType: 'client-id', entityName: null }],
    ops: [limit('consumer_byte_rate', 1_000_000_000_000)],
  },
  {
    entities: [{ entityType: 'ip', entityName: unusedAddress }],
    ops: [limit('connection_creation_rate', 100)],
  },
];

/** They name resources that do not exist: a resource with an ACL is closed to every user without one. */
const listExampleAcls = (): Acl[] => [
  acl('seeded-user', ['ALLOW', 'READ'], ['TOPIC', 'seeded-secret']),
  acl('seeded-user', ['ALLOW', 'READ'], ['GROUP', 'seeded-secret-group']),
  acl(distinguishedName, ['ALLOW', 'WRITE'], ['TOPIC', 'seeded-secret-'], { isPrefix: true }),
  acl('seeded-stranger', ['DENY', 'ALL'], ['TOPIC', 'seeded-secret'], { host: unusedAddress }),
];

/**
 * Seeds a fresh cluster, and waits until every broker knows everything.
 * @param topics instead of the default ones; the committed offsets are in the first
 * @param options.hasUsers whether the users of permissions.ts can log in; they get their permissions
 * @param options.existing the topics that have been created already
 * @returns a summary such as "4 topics (14 partitions), 4 ACLs, …"
 * @throws UsageError if the cluster cannot have one of the topics
 * @throws EnvironmentError if Kafka refuses something else, or brokers still miss something after a minute
 */
export async function seedCluster(
  admin: Admin,
  topics?: readonly TopicSpec[],
  { hasUsers = false, existing = new Set<string>() } = {},
): Promise<string> {
  const brokers = await registeredBrokers(admin);
  const own = [...(topics === undefined ? defaultTopics : []), ...(hasUsers ? [triedTopic] : [])];
  const wanted = [...(topics ?? []), ...own.map((topic) => withAtMostReplicas(brokers.length, topic))];
  const acls = [...listExampleAcls(), ...(hasUsers ? Object.values(getPermissions()).flat() : [])];
  for (const { name, replicationFactor } of wanted) {
    if (replicationFactor <= brokers.length) continue;
    throw new UsageError(
      `topic ${name}: the replication factor is ${replicationFactor}, but the cluster has only ${pluralize(brokers.length, 'broker')}`,
    );
  }
  await createTopicsTogether(
    admin.connections,
    wanted.filter(({ name }) => !existing.has(name)),
  );
  const configuredBroker = brokers[0]!;
  await alterConfig(admin, 'all-brokers', allBrokersConfig);
  await alterConfig(admin, { broker: configuredBroker }, oneBrokerConfig);
  await sendWithRetries(admin.connections, 'controller', 'quotas cannot be set', (connection) =>
    sendRequest(connection, 'AlterClientQuotas', quotas, false),
  );
  const [first] = wanted;
  if (first !== undefined) {
    const offsets = Array.from(
      { length: first.partitions },
      (_, partition) => [partition, 10 + partition] as const,
    );
    await commitOffsets(admin, seededGroup, first.name, new Map(offsets));
  }
  const hasAcls = await createAcls(admin, acls);
  await waitForBrokers(admin, [
    ...wanted.map(({ name, partitions }) => topicText(name, partitions)),
    ...['all brokers', `broker ${configuredBroker}`].map((name) => `the configuration of ${name}`),
    ...quotas.map(({ entities }) => `the quota of ${describeEntity(entities)}`),
    ...(first === undefined ? [] : [`group ${seededGroup}`]),
    ...(hasAcls ? acls.map((each) => `ACL ${formatAcl(toAclRule(each))}`) : []),
  ]);
  const partitions = sum(wanted, (each) => each.partitions);
  return [
    `${pluralize(wanted.length, 'topic')} (${pluralize(partitions, 'partition')})`,
    hasAcls ? pluralize(acls.length, 'ACL') : 'no ACLs (the cluster has no authorizer)',
    pluralize(quotas.flatMap(({ ops }) => ops).length, 'quota'),
    `offsets of ${pluralize(first === undefined ? 0 : 1, 'group')}`,
    pluralize(2, 'broker configuration'),
  ].join(', ');
}

const withAtMostReplicas = (brokers: number, topic: TopicSpec): TopicSpec => ({
  ...topic,
  replicationFactor: Math.min(topic.replicationFactor, brokers),
});

/** Brokers learn of changes shortly after the controller has confirmed them. */
async function waitForBrokers(admin: Admin, expected: readonly string[]): Promise<void> {
  await retryRequest(
    'the topics, ACLs and other test data that kafka-chaos created have not reached every broker',
    async () => {
      const { topics, ...found } = await takeInventory(admin);
      const known = new Set([
        ...topics.map(({ name, partitions }) => topicText(name, partitions.length)),
        ...Object.keys(found.brokerConfigs).map((name) => `the configuration of ${name}`),
        ...Object.keys(found.quotas).map((entity) => `the quota of ${entity}`),
        ...Object.keys(found.groups).map((name) => `group ${name}`),
        ...(found.acls ?? []).map((acl) => `ACL ${formatAcl(acl)}`),
      ]);
      const missing = expected.find((each) => !known.has(each));
      if (missing !== undefined) throw new Error(`${missing} is missing`);
    },
  );
}

const topicText = (name: string, partitions: number) =>
  `topic ${name} with ${pluralize(partitions, 'partition')}`;
