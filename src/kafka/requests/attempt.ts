/** The result of one attempt to write or to request something, the same for every client library. */
import type { OperationError, OperationOutcome } from '../../model/history/entry.ts';

export interface Attempt {
  outcome: OperationOutcome;
  /** The broker `host:port` of the last request; missing if none was sent. */
  server?: string;
  offset?: number;
  error?: OperationError;
}

/**
 * Kafka's `acks`: all replicas in sync (-1), the leader (1) or none (0). With 0, `ok` only means that the
 * client sent the record, and there is no offset.
 */
export type Acks = -1 | 0 | 1;

/** Nothing is known about the record when its client ends. */
export const unanswered: Attempt = { outcome: 'unknown', error: { name: 'UNANSWERED' } };

/** The budget of the broker had no connection for the attempt. That says nothing about the broker. */
export const overBudget: Attempt = { outcome: 'fail', error: { name: 'OVER_BUDGET' } };

export interface Producer {
  send(partition: number, value: string): Promise<Attempt>;
  close(): Promise<void>;
}

export interface SentRequest {
  server: string;
  /** Kafka's error name for the record's partition, `NONE` on success; missing without a response. */
  answer?: string;
}

/**
 * Errors that Kafka's ReplicaManager only returns before it appends a record.
 *
 * Some errors are missing on purpose. After NOT_ENOUGH_REPLICAS_AFTER_APPEND and REQUEST_TIMED_OUT the leader
 * has the record. NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION and KAFKA_STORAGE_ERROR also come from a
 * broker that appended the record and lost leadership while it waited for replication (DelayedProduce), and
 * the new leader may have the record: seen in ZooKeeper mode after a preferred leader election.
 */
const refusals = new Set([
  'NOT_ENOUGH_REPLICAS',
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_REQUIRED_ACKS',
  'TOPIC_AUTHORIZATION_FAILED',
  'CORRUPT_MESSAGE',
  'INVALID_RECORD',
  'THROTTLING_QUOTA_EXCEEDED',
]);

/**
 * The result of a send that failed. It is `fail` only if the record is certainly not in the log: it was never
 * sent, or every request was refused. Otherwise it is `unknown`.
 */
export function failed(error: OperationError, requests: readonly SentRequest[]): Attempt {
  const isRefused = requests.every(({ answer }) => answer !== undefined && refusals.has(answer));
  return { outcome: isRefused ? 'fail' : 'unknown', error, ...sentTo(requests) };
}

export function sentTo(requests: readonly SentRequest[]): Pick<Attempt, 'server'> {
  const server = requests.at(-1)?.server;
  return server === undefined ? {} : { server };
}
