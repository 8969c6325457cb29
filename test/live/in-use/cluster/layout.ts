/** What the team has in its cluster: addresses, logins, permissions, topics and groups. */

import { acl } from '../../../../src/kafka/requests/acls.ts';
import type { Access, Login } from '../../../../src/model/cluster/access.ts';

export const brokers = [1, 2, 3];
export const controllers = [11, 12, 13];
export const spareBroker = 4;
export const deadBroker = 5;

/** As compose.yaml publishes them. */
export const host = '127.0.0.1';
export const getPort = (broker: number) => 24090 + broker;
export const getAddress = (broker: number) => `${host}:${getPort(broker)}`;
export const wrongAddressOfBroker2 = `${host}:24099`;

const login = (username: string): Login => ({
  mechanism: 'SCRAM-SHA-256',
  username,
  password: `${username}-secret`,
});

export const logins = {
  /** Makes the changes, and repairs the cluster. No change touches this login. */
  operator: login('operator'),
  /** For `watch`: it may do everything. */
  admin: login('admin'),
  /** For `watch`: it may only use topics that begin with `kafka-chaos-`. */
  minimal: login('minimal'),
  /** The team's applications, and the independent client. */
  shop: login('shop'),
  ci: login('ci'),
  analyst: login('analyst'),
};

export const getAccess = (login: Login): Access => ({ bootstrapServers: brokers.map(getAddress), login });

export const mayWrite = acl('shop', ['ALLOW', 'WRITE'], ['TOPIC', '*']);
export const acls = [
  mayWrite,
  acl('shop', ['ALLOW', 'READ'], ['TOPIC', '*']),
  acl('shop', ['ALLOW', 'READ'], ['GROUP', '*']),
  acl('shop', ['ALLOW', 'WRITE'], ['TRANSACTIONAL_ID', 'invoicer']),
  acl('shop', ['ALLOW', 'WRITE'], ['TRANSACTIONAL_ID', 'shop-'], { isPrefix: true }),
  acl('shop', ['ALLOW', 'ALL'], ['TOPIC', 'shop-'], { isPrefix: true }),
  acl('ci', ['ALLOW', 'ALL'], ['TOPIC', 'ci-'], { isPrefix: true }),
  ...(['CREATE', 'DELETE', 'READ', 'WRITE'] as const).map((operation) =>
    acl('minimal', ['ALLOW', operation], ['TOPIC', 'kafka-chaos-'], { isPrefix: true }),
  ),
];

export interface Topic {
  /** The brokers of each partition, the preferred leader first. */
  replicas: number[][];
  config: Record<string, string>;
}

const needsOneReplica = { 'min.insync.replicas': '1' };

export const topics = {
  orders: {
    replicas: [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ],
    config: { 'min.insync.replicas': '2', 'retention.ms': '604800000' },
  },
  payments: { replicas: [[1, 2]], config: { ...needsOneReplica, 'unclean.leader.election.enable': 'true' } },
  /** Gets transactions. */
  invoices: { replicas: [[2, 1, 3]], config: {} },
  profiles: {
    replicas: [[3, 2, 1]],
    config: { 'cleanup.policy': 'compact', 'segment.ms': '10000', 'min.cleanable.dirty.ratio': '0.01' },
  },
  logs: { replicas: [[2, 3, 1]], config: { 'retention.ms': '5000', 'segment.ms': '3000' } },
  clicks: { replicas: [[3]], config: needsOneReplica },
  /** Also has `brokenPartition`. */
  ledger: {
    replicas: [
      [1, 2, 3],
      [3, 2, 1],
    ],
    config: needsOneReplica,
  },
  /** Is being moved: see `reassignment`. */
  archive: { replicas: [[1, 2]], config: needsOneReplica },
} satisfies Record<string, Topic>;

/**
 * Share groups need Kafka 4. The cluster of this version also has a Streams application and a bursty
 * producer.
 */
export const newestVersion = '4.4.0';
export const plainTopic: Topic = { replicas: [[1, 2, 3]], config: {} };
/** The inputs and the output of the Streams application. Its internal topics have the same prefix. */
export const streamsTopics = ['shop-carts', 'shop-customers', 'shop-totals'];

/** Its last replica in sync was on the dead broker, so it has no leader. */
export const brokenPartition = { topic: 'ledger', partition: 2, replicas: [deadBroker, 1, 2] };

/** It runs during every change, with the throttles that kafka-reassign-partitions.sh sets. */
export const reassignment = {
  topic: 'archive',
  to: [1, 3],
  topicThrottles: {
    'leader.replication.throttled.replicas': '0:1,0:2',
    'follower.replication.throttled.replicas': '0:3',
  },
  // A low rate for leaders would also delay the old replicas after each restart.
  brokerThrottles: {
    'leader.replication.throttled.rate': '100000000',
    'follower.replication.throttled.rate': '1024',
  },
};

/** The topics of the groups that have a member. */
export const activeGroups = { billing: ['orders', 'payments', 'invoices'], search: ['profiles'] };
/** The topic of the groups that do not run. They have not read its last records. */
export const idleGroups = { 'monthly-report': 'orders', backfill: 'orders', 'log-viewer': 'logs' };
