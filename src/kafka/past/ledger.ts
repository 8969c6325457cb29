/** Writes the records of the past, and records each write with its outcome. */

import { allSettledOrThrow } from '../../base/promises.ts';
import type { Emit } from '../../model/history/clock.ts';
import type { BodyOf } from '../../model/history/entry.ts';
import type { LedgerEntry, Origin } from '../../model/history/past.ts';
import type { Admin } from '../requests/admin.ts';
import { type ArgumentsOf, sendRequest } from '../requests/apis.ts';
import { findServer } from '../requests/log-requests.ts';
import { requestTimeoutMs, retryRequest } from '../requests/request.ts';
import { produceV12 } from '../requests/transactions-v2.ts';

export const pastPrefix = 'kafka-chaos-past-';

export const pastTopics = {
  moved: `${pastPrefix}moved`,
  createdAgain: `${pastPrefix}created-again`,
  old: `${pastPrefix}old`,
  tiered: `${pastPrefix}tiered`,
  /** Compacted, with a partition for each broker. */
  work: `${pastPrefix}work`,
} as const;

type Write = Omit<BodyOf<'past-write'>, 'kind' | 'outcome'>;

export interface Ledger {
  /** A key that no other entry has. */
  createKey(): string;
  /** All entries so far, whatever became of them. */
  entries: readonly LedgerEntry[];
  /**
   * Records a write, whose outcome is unknown if `send` throws.
   * @param isAborted is asked afterwards: whether the entries must never be visible
   */
  record(write: Write, send: () => Promise<unknown>, isAborted?: () => boolean): Promise<void>;
}

export function openLedger(emit: Emit): Ledger {
  const entries: LedgerEntry[] = [];
  let keys = 0;
  return {
    entries,
    createKey: () => `key-${keys++}`,
    async record(write, send, isAborted) {
      let outcome: 'ok' | 'unknown' = 'unknown';
      try {
        await send();
        outcome = 'ok';
      } finally {
        entries.push(...write.entries);
        emit({ kind: 'past-write', ...write, outcome: isAborted?.() ? 'fail' : outcome });
      }
    },
  };
}

/** A new key for each of these partitions. */
export const createEntries = (ledger: Ledger, topic: string, partitions: readonly number[]): LedgerEntry[] =>
  partitions.map((partition) => ({ topic, partition, key: ledger.createKey(), value: 'first' }));

interface ProduceOptions {
  /** The identity of an idempotent or transactional producer. */
  producer?: ArgumentsOf<'Produce'>[3];
  /** The broker adds the partition to the transaction. */
  isVersion2?: boolean;
  ageMs?: number;
}

/** Sends each entry once, with acks=all. An idempotent producer can send only one to each partition. */
export async function produce(
  admin: Admin,
  entries: readonly LedgerEntry[],
  { producer, isVersion2, ageMs = 0 }: ProduceOptions = {},
): Promise<void> {
  const state = await admin.topicState(entries[0]!.topic);
  const send = async ({ topic, partition, key, value }: LedgerEntry): Promise<void> => {
    const server = findServer(state, state.partitions[partition]?.leader ?? null);
    if (server === undefined) throw new Error(`${topic}-${partition} has no leader`);
    const timestamp = BigInt(Date.now() - ageMs);
    // The library writes a missing value as a tombstone.
    const message = {
      topic,
      partition,
      timestamp,
      key: Buffer.from(key),
      value: (value && Buffer.from(value)) as Buffer,
    };
    const request: ArgumentsOf<'Produce'> = [-1, requestTimeoutMs, [message], producer];
    await admin.connections.send(server, (connection) =>
      isVersion2 ? produceV12.async(connection, ...request) : sendRequest(connection, 'Produce', ...request),
    );
  };
  // Each leader adds its partition to the transaction, which the coordinator refuses while it adds another.
  if (isVersion2) for (const entry of entries) await send(entry);
  else await allSettledOrThrow(entries.map(send));
}

/** Brokers learn of a new partition a moment after the controller, and a follower can be away. */
export const passingWriteErrors = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
];

/** @throws EnvironmentError if Kafka has not acknowledged them within a minute */
export function store(
  admin: Admin,
  ledger: Ledger,
  origin: Origin,
  entries: LedgerEntry[],
  ageMs = 0,
): Promise<void> {
  return ledger.record({ origin, entries }, () =>
    retryRequest(
      `topic ${entries[0]!.topic} cannot be written`,
      () => produce(admin, entries, { ageMs }),
      passingWriteErrors,
    ),
  );
}
