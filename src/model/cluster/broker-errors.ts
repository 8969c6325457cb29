/**
 * The errors that a broker returns for each API, and what it has done by then. Sources in Kafka: KafkaApis,
 * ReplicaManager, DelayedProduce, both group coordinators and TransactionCoordinator.
 *
 * No broker returns DUPLICATE_SEQUENCE_NUMBER: it acknowledges a duplicate batch. NETWORK_EXCEPTION arises in
 * the client.
 */

export const errorCodes = {
  UNKNOWN_SERVER_ERROR: -1,
  OFFSET_OUT_OF_RANGE: 1,
  CORRUPT_MESSAGE: 2,
  UNKNOWN_TOPIC_OR_PARTITION: 3,
  NOT_LEADER_OR_FOLLOWER: 6,
  REQUEST_TIMED_OUT: 7,
  MESSAGE_TOO_LARGE: 10,
  COORDINATOR_LOAD_IN_PROGRESS: 14,
  COORDINATOR_NOT_AVAILABLE: 15,
  NOT_COORDINATOR: 16,
  NOT_ENOUGH_REPLICAS: 19,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 20,
  ILLEGAL_GENERATION: 22,
  UNKNOWN_MEMBER_ID: 25,
  REBALANCE_IN_PROGRESS: 27,
  TOPIC_AUTHORIZATION_FAILED: 29,
  GROUP_AUTHORIZATION_FAILED: 30,
  OUT_OF_ORDER_SEQUENCE_NUMBER: 45,
  INVALID_PRODUCER_EPOCH: 47,
  INVALID_TXN_STATE: 48,
  CONCURRENT_TRANSACTIONS: 51,
  KAFKA_STORAGE_ERROR: 56,
  FENCED_LEADER_EPOCH: 74,
  FENCED_INSTANCE_ID: 82,
  PRODUCER_FENCED: 90,
  UNKNOWN_TOPIC_ID: 100,
  FENCED_MEMBER_EPOCH: 110,
  STALE_MEMBER_EPOCH: 113,
  TRANSACTION_ABORTABLE: 120,
} as const;
export type BrokerError = keyof typeof errorCodes;

/** compose/fault-tools/toxiproxy/error-cases.go recognizes these requests. */
const conditions = {
  'acks-all': 'with acks=all',
  idempotent: 'of an idempotent producer',
  transactional: 'of a transactional producer',
  'leader-epoch': 'with a leader epoch',
  member: 'of a group member',
  'static-member': 'of a static group member',
} as const;

/** Which requests of an API can get an error. */
export interface ErrorCase {
  /** The oldest version of the request. */
  since?: number;
  /** The newest version of the request. */
  until?: number;
  only?: keyof typeof conditions;
  /**
   * What the broker has done when it returns the error: it has appended the records or the offsets to its
   * log, or removed the member from its group. By default, it has not applied the request.
   */
  effect?: 'appended' | 'member-removed';
}

type ErrorCases = Partial<Record<BrokerError, ErrorCase>>;

const ofPartition: ErrorCases = {
  NOT_LEADER_OR_FOLLOWER: {},
  UNKNOWN_TOPIC_OR_PARTITION: {},
  TOPIC_AUTHORIZATION_FAILED: {},
  CORRUPT_MESSAGE: {},
  UNKNOWN_SERVER_ERROR: {},
  UNKNOWN_TOPIC_ID: { since: 13 },
};
const ofCoordinator: ErrorCases = {
  NOT_COORDINATOR: {},
  COORDINATOR_NOT_AVAILABLE: {},
  UNKNOWN_SERVER_ERROR: {},
};
const whileLoading: ErrorCases = { COORDINATOR_LOAD_IN_PROGRESS: {} };
const ofGroup: ErrorCases = { ...ofCoordinator, GROUP_AUTHORIZATION_FAILED: {} };
const ofClassicGroup: ErrorCases = {
  ...ofGroup,
  REBALANCE_IN_PROGRESS: {},
  UNKNOWN_MEMBER_ID: { only: 'member', effect: 'member-removed' },
  FENCED_INSTANCE_ID: { only: 'static-member' },
};
/** Unlike in the classic protocol, an unknown or fenced member rejoins with the same id. */
const ofGroupHeartbeat: ErrorCases = {
  ...ofGroup,
  ...whileLoading,
  UNKNOWN_MEMBER_ID: {},
  FENCED_MEMBER_EPOCH: {},
  TOPIC_AUTHORIZATION_FAILED: {},
};
const ofTransaction: ErrorCases = {
  ...ofCoordinator,
  ...whileLoading,
  CONCURRENT_TRANSACTIONS: {},
  INVALID_PRODUCER_EPOCH: { until: 1 },
  PRODUCER_FENCED: { since: 2 },
};

/** compose/fault-tools/toxiproxy/error-responses.go writes the responses of these APIs. */
export const errorsByApi: Readonly<Partial<Record<string, ErrorCases>>> = {
  Produce: {
    ...ofPartition,
    MESSAGE_TOO_LARGE: {},
    KAFKA_STORAGE_ERROR: { since: 4 },
    NOT_ENOUGH_REPLICAS: { only: 'acks-all' },
    NOT_ENOUGH_REPLICAS_AFTER_APPEND: { only: 'acks-all', effect: 'appended' },
    REQUEST_TIMED_OUT: { only: 'acks-all', effect: 'appended' },
    OUT_OF_ORDER_SEQUENCE_NUMBER: { only: 'idempotent' },
    INVALID_PRODUCER_EPOCH: { only: 'idempotent' },
    INVALID_TXN_STATE: { only: 'transactional' },
    TRANSACTION_ABORTABLE: { since: 11, only: 'transactional' },
    CONCURRENT_TRANSACTIONS: { since: 12, only: 'transactional' },
  },
  Fetch: {
    ...ofPartition,
    OFFSET_OUT_OF_RANGE: {},
    KAFKA_STORAGE_ERROR: { since: 6 },
    FENCED_LEADER_EPOCH: { since: 9, only: 'leader-epoch' },
  },
  OffsetCommit: {
    ...ofClassicGroup,
    ...whileLoading,
    ILLEGAL_GENERATION: {},
    UNKNOWN_TOPIC_OR_PARTITION: {},
    TOPIC_AUTHORIZATION_FAILED: {},
    STALE_MEMBER_EPOCH: { since: 9 },
    REQUEST_TIMED_OUT: { effect: 'appended' },
  },
  FindCoordinator: {
    COORDINATOR_NOT_AVAILABLE: {},
    GROUP_AUTHORIZATION_FAILED: {},
    UNKNOWN_SERVER_ERROR: {},
  },
  JoinGroup: { ...ofClassicGroup, ...whileLoading },
  // A loading coordinator answers SyncGroup with REBALANCE_IN_PROGRESS, and Heartbeat without an error.
  SyncGroup: { ...ofClassicGroup, ILLEGAL_GENERATION: {} },
  Heartbeat: { ...ofClassicGroup, ILLEGAL_GENERATION: {} },
  ConsumerGroupHeartbeat: ofGroupHeartbeat,
  ShareGroupHeartbeat: ofGroupHeartbeat,
  InitProducerId: {
    ...whileLoading,
    UNKNOWN_SERVER_ERROR: {},
    NOT_COORDINATOR: { only: 'transactional' },
    COORDINATOR_NOT_AVAILABLE: { only: 'transactional' },
    CONCURRENT_TRANSACTIONS: { only: 'transactional' },
    INVALID_PRODUCER_EPOCH: { until: 3, only: 'transactional' },
    PRODUCER_FENCED: { since: 4, only: 'transactional' },
  },
  AddOffsetsToTxn: { ...ofTransaction, GROUP_AUTHORIZATION_FAILED: {} },
  EndTxn: { ...ofTransaction, INVALID_TXN_STATE: {} },
};

/** "of a transactional producer in version 11 or newer"; empty if every request can get the error. */
export function describeRequests({ since, until, only }: ErrorCase): string {
  const parts = [
    only !== undefined && conditions[only],
    since !== undefined && `in version ${since} or newer`,
    until !== undefined && `in version ${until} or older`,
  ];
  return parts.filter(Boolean).join(' ');
}
