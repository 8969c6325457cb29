export interface Partition {
  /** Such as `orders-0`. */
  name: string;
  topic: string;
  topicId: string;
  isInternal: boolean;
  index: number;
  /** null while there is none. */
  leader: number | null;
  leaderEpoch: number;
  replicas: readonly number[];
  isr: readonly number[];
}

export interface ClusterState {
  /** Addresses by broker id. */
  brokers: ReadonlyMap<number, string>;
  /** By name. Topics that the login may not describe are missing. */
  partitions: ReadonlyMap<string, Partition>;
}

export const namePartition = (topic: string, index: number): string => `${topic}-${index}`;

/** @returns `orders` for `orders-0` */
export const getTopic = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));

/**
 * Topics have ids since Kafka 2.8. In an upgrade they get one when the controller has
 * `inter.broker.protocol.version` 2.8 or newer, and brokers report none again if a controller with an older
 * value follows.
 * Brokers report zeros for a topic without an id.
 */
export const hasTopicId = (topicId: string): boolean => /[^0-]/.test(topicId);

/**
 * Whether two ids that were seen under one name can belong to the same topic. If not, it was deleted and
 * created again.
 */
export const isSameTopic = (first: string | undefined, second: string | undefined): boolean =>
  first !== undefined &&
  second !== undefined &&
  (first === second || !hasTopicId(first) || !hasTopicId(second));

/** Whether kafka-chaos has created this topic or group. */
export const isOwn = (name: string): boolean => /^kafka-chaos(-|$)/.test(name);

export interface EpochOffset {
  /** -1 if there is no such offset. */
  offset: number;
  leaderEpoch: number;
  /** Of the record, after a lookup by time. */
  timestampMs?: number;
}

/** By partition name. */
export type Offsets = ReadonlyMap<string, EpochOffset>;

export interface GroupState {
  hasMembers: boolean;
  /** Whether it has ever had members. Consumers that use `assign()` commit without joining. */
  isSubscriber: boolean;
  /** Committed offsets by partition name. */
  offsets: ReadonlyMap<string, number>;
  /** Then `offsets` has its start offsets, or none if the brokers do not report them. */
  isShareGroup?: boolean;
  /** The partitions in which a share group has no lag, whatever its start offset is. */
  caughtUp?: ReadonlySet<string>;
}

export interface Retention {
  /** Infinity if records are never deleted for their age. */
  ms: number;
  /** Of each partition; Infinity if there is no limit. */
  bytes: number;
}
