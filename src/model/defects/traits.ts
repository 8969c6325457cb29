/**
 * What a setup must have for a defect of Kafka to hit it. Each trait has its name for messages, which
 * completes "you use …". What one setting shows is no trait: an entry names that setting instead.
 */
export const traitNames = {
  // These four follow from the mode.
  zookeeper: 'ZooKeeper',
  kraft: 'KRaft',
  'combined-nodes': 'combined nodes',
  'separate-controllers': 'separate controllers',

  migrated: 'a cluster that was migrated from ZooKeeper',
  'static-quorum': 'a static controller quorum',
  'dynamic-quorum': 'a dynamic controller quorum',
  'unadvertised-controllers': 'controllers whose listener is not in advertised.listeners',
  'eligible-leader-replicas': 'eligible leader replicas',
  'several-log-directories': 'several log directories on a broker',
  'tiered-storage': 'tiered storage',
  // Kafka's internal topics do not count, because every cluster has them.
  compaction: 'compacted topics',
  'dynamic-settings': 'dynamic broker settings',
  quotas: 'client quotas',

  acls: 'ACLs',
  tls: 'TLS',
  sasl: 'SASL logins',
  scram: 'SCRAM logins',
  kerberos: 'Kerberos logins',
  oauth: 'OAuth logins',
  'delegation-tokens': 'delegation tokens',

  transactions: 'transactions',
  'transactions-v2': 'version 2 of the transaction protocol',
  compression: 'compressed records',
  'classic-groups': 'consumer groups with group.protocol=classic',
  'consumer-protocol': 'consumer groups with group.protocol=consumer',
  'protocol-switch': 'groups that switch from one group protocol to another',
  'share-groups': 'share groups',
  'streams-groups': 'Kafka Streams with group.protocol=streams',
  'static-members': 'static group members',
  'cooperative-rebalancing': 'cooperative rebalancing',
  'pattern-subscriptions': 'consumers that subscribe to a pattern',
  'admin-client': 'the Java admin client in your applications',
  mirrormaker: 'MirrorMaker 2',
} as const;

export type Trait = keyof typeof traitNames;
export type ModeTrait = Extract<Trait, 'zookeeper' | 'kraft' | 'combined-nodes' | 'separate-controllers'>;
