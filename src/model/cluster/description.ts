/** What the brokers report about their cluster (kafka/requests/describe-cluster.ts). */

export type ByName<T> = Readonly<Record<string, T>>;

/** Kafka hides sensitive values: they are null. */
export type Properties = ByName<string | number | null>;

export interface ClusterDescription {
  topics: readonly DescribedTopic[];
  /** The running brokers, by id. `settings` are those of their server.properties. */
  brokers: ReadonlyMap<number, { release: string; settings: Properties }>;
  /** Values set at run time, by `broker 1` and `all brokers`; brokers without any are left out. */
  brokerConfigs: ByName<Properties>;
  /** Groups without a committed offset are left out. */
  groups: ByName<readonly CommittedOffset[]>;
  /** The groups without a member. */
  idleGroups: readonly string[];
  /** Null if the cluster has no authorizer. */
  acls: readonly AclRule[] | null;
  /** By entity, such as `client-id c, user <default>`. */
  quotas: ByName<Properties>;
  /** The iterations of each mechanism; Kafka does not return passwords. */
  scramUsers: ByName<Properties>;
  /** The finalized levels. */
  features: ReadonlyMap<string, number>;
  /** The parts that the login may not read. They are empty. */
  denied: readonly ClusterPart[];
  /** The parts that the brokers cannot report, each with the reason. They are empty, too. */
  unsupported: ReadonlyMap<ClusterPart, string>;
}

/** Results store these names, so they cannot be reworded. */
export type ClusterPart =
  'settings of topics' | 'settings of brokers' | 'committed offsets' | 'ACLs' | 'quotas' | 'SCRAM users';

/** Everything that has to survive an upgrade or a migration. */
export type Inventory = Pick<
  ClusterDescription,
  'topics' | 'brokerConfigs' | 'groups' | 'acls' | 'quotas' | 'scramUsers'
>;

export interface DescribedTopic {
  name: string;
  id?: string | undefined;
  isInternal: boolean;
  /** In the order of their numbers. */
  partitions: readonly DescribedPartition[];
  /** Its own settings; undefined if they could not be read. */
  config: ByName<string | null> | undefined;
  /** The values of `decisiveSettings`, wherever they come from. */
  effective?: ByName<string | null> | undefined;
}

export const defaultMaxMessageBytes = 1_048_588;
export const defaultDeleteRetentionMs = 86_400_000;

/** The settings of a topic that decide which failures it survives. */
export const decisiveSettings = [
  { key: 'min.insync.replicas', brokerKey: 'min.insync.replicas', byDefault: '1' },
  { key: 'unclean.leader.election.enable', brokerKey: 'unclean.leader.election.enable', byDefault: 'false' },
  { key: 'max.message.bytes', brokerKey: 'message.max.bytes', byDefault: `${defaultMaxMessageBytes}` },
  { key: 'cleanup.policy', brokerKey: 'log.cleanup.policy', byDefault: 'delete' },
  {
    key: 'delete.retention.ms',
    brokerKey: 'log.cleaner.delete.retention.ms',
    byDefault: `${defaultDeleteRetentionMs}`,
  },
];

/** The replicas of its weakest partition. */
export const countReplicas = ({ partitions }: DescribedTopic): number =>
  partitions.reduce((least, { replicas }) => Math.min(least, replicas.length), Infinity);

export interface DescribedPartition {
  topic: string;
  index: number;
  /** Broker ids, without observers, and without those that a reassignment is removing. */
  replicas: string[];
  /**
   * Empty without a leader, although Kafka then keeps the last leader in the ISR. It begins with the leader
   * if
   * it comes from a broker.
   */
  inSync: string[];
  /** Only while it is in progress. */
  reassignment?: { adding: string[]; removing: string[] };
  /** Only if Confluent's placement constraints decide where the replicas are. */
  placement?: Placement;
}

interface Placement {
  /** They replicate asynchronously, so a healthy observer is not in the ISR. */
  observers: string[];
  offlineObservers: string[];
  /** The leader adds observers to an ISR that has become too small. */
  canPromote: boolean;
}

/** All brokers that have a copy of the partition, or are getting one. */
export const listHosts = ({ replicas, reassignment, placement }: DescribedPartition): string[] =>
  reassignment || placement
    ? [...replicas, ...(reassignment?.removing ?? []), ...(placement?.observers ?? [])]
    : replicas;

/** The replicas that should be in sync, but are not. New replicas of a reassignment need time to catch up. */
export function listLagging({ replicas, inSync, reassignment, placement }: DescribedPartition): string[] {
  const behind = replicas.filter((id) => !inSync.includes(id) && !reassignment?.adding.includes(id));
  return placement ? [...behind, ...placement.offlineObservers] : behind;
}

export interface CommittedOffset {
  topic: string;
  partition: number;
  offset: number;
}

/** The values are Kafka's names, such as `TOPIC`, `READ` and `PREFIXED`. */
export interface AclRule {
  principal: string;
  host: string;
  permission: 'ALLOW' | 'DENY';
  operation: string;
  resourceType: string;
  resourceName: string;
  patternType: string;
}

/** "User:a from host * ALLOW READ on TOPIC orders (LITERAL)". Two rules are equal if their texts are. */
export const formatAcl = (acl: AclRule): string =>
  `${acl.principal} from host ${acl.host} ${acl.permission} ${acl.operation} on ${acl.resourceType} ${acl.resourceName} (${acl.patternType})`;

/** The rules that `other` lacks. */
export function subtractAcls(acls: readonly AclRule[], other: readonly AclRule[]): AclRule[] {
  const known = new Set(other.map(formatAcl));
  return acls.filter((acl) => !known.has(formatAcl(acl)));
}
