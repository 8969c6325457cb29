/** Faults of single requests, as plain data: Kafka's names for requests, and the rule of a proxy. */
import type { ErrorCase } from './broker-errors.ts';

/** The requests of clients, replicas and controllers that a fault can select, with their API keys. */
export const apiKeys = {
  Produce: 0,
  Fetch: 1,
  ListOffsets: 2,
  Metadata: 3,
  LeaderAndIsr: 4,
  StopReplica: 5,
  UpdateMetadata: 6,
  ControlledShutdown: 7,
  OffsetCommit: 8,
  OffsetFetch: 9,
  FindCoordinator: 10,
  JoinGroup: 11,
  Heartbeat: 12,
  LeaveGroup: 13,
  SyncGroup: 14,
  ApiVersions: 18,
  CreateTopics: 19,
  DeleteTopics: 20,
  InitProducerId: 22,
  OffsetForLeaderEpoch: 23,
  AddPartitionsToTxn: 24,
  AddOffsetsToTxn: 25,
  EndTxn: 26,
  WriteTxnMarkers: 27,
  TxnOffsetCommit: 28,
  SaslAuthenticate: 36,
  Vote: 52,
  BeginQuorumEpoch: 53,
  EndQuorumEpoch: 54,
  AlterPartition: 56,
  BrokerRegistration: 62,
  BrokerHeartbeat: 63,
  AllocateProducerIds: 67,
  ConsumerGroupHeartbeat: 68,
  ShareGroupHeartbeat: 76,
  ShareFetch: 78,
  ShareAcknowledge: 79,
  StreamsGroupHeartbeat: 88,
} as const;
export type Api = keyof typeof apiKeys;

export const requestActions = [
  'lose-request',
  'lose-answer',
  'delay-request',
  'delay-answer',
  'repeat-request',
  'error',
  'old-answer',
] as const;

/** Bytes are in base64. */
export interface RequestRule {
  apis: readonly number[];
  /** Regular expressions for client ids. `times` counts for each of them. */
  clients: readonly string[];
  /** A regular expression for the client ids that are never hit. */
  spared: string;
  /** A request must have each of these, in one of its spellings. */
  contains: readonly (readonly string[])[];
  do: (typeof requestActions)[number];
  /** 0 for every request. */
  times: number;
  delayMs: number;
  /** Whether a connection stays open after a loss. */
  hangs: boolean;
  error: number;
  /** For `error`: by API key, the requests that can get it. */
  errorCases: Readonly<Record<number, ErrorCase | undefined>>;
  /** For `old-answer`: by version, the answer behind its correlation id. */
  storedAnswers: Readonly<Record<number, string>>;
}

/** What a proxy did. */
export interface RequestReport {
  /** For each pattern of clients. `done`: the answer was really lost, or the late request has arrived. */
  tallies: {
    matched: number;
    done: number;
    first: { api: number; version: number; client: string; atMs: number } | null;
  }[];
  /** The numbers of the requests that did not match, by client id and API key. */
  passed: Record<string, Record<string, number>>;
}

export const nameApi = (key: number): string =>
  Object.entries(apiKeys).find(([, each]) => each === key)?.[0] ?? `API ${key}`;
