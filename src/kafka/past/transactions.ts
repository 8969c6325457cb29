/** Transactions in a cluster with a past. Like the Java client, they use version 2 where Kafka has it. */

import { range } from 'd3-array';
import type { LedgerEntry } from '../../model/history/past.ts';
import type { Admin } from '../requests/admin.ts';
import { registeredBrokers } from '../requests/administration.ts';
import { sendRequest } from '../requests/apis.ts';
import { fetchFeatures } from '../requests/features.ts';
import { findCoordinator } from '../requests/group-offsets.ts';
import { ifPossible, type Request, retryRequest } from '../requests/request.ts';
import { endTxnV5 } from '../requests/transactions-v2.ts';
import { createEntries, type Ledger, passingWriteErrors, pastPrefix, pastTopics, produce } from './ledger.ts';
import { describeTopic, type Office } from './operations.ts';
import { type Round, transactionTimeoutMs } from './work.ts';

interface Transaction {
  write(entries: readonly LedgerEntry[]): Promise<void>;
  end(isCommitted: boolean): Promise<void>;
}

/** It gets a new epoch, which the coordinator grants only after it has ended the transaction before. */
async function begin(admin: Admin, transactionalId: string, timeoutMs: number): Promise<Transaction> {
  const { connections } = admin;
  const ask = async <T>(request: Request<T>): Promise<T> =>
    connections.send((await findCoordinator(connections, 'transaction', transactionalId)).server, request);
  const isVersion2 = ((await fetchFeatures(connections)).get('transaction.version') ?? 0) >= 2;
  const { producerId, producerEpoch } = await ask((connection) =>
    sendRequest(connection, 'InitProducerId', transactionalId, timeoutMs, -1n, -1),
  );
  const producer = { transactionalId, producerId, producerEpoch };
  return {
    async write(entries) {
      const topics = [{ name: entries[0]!.topic, partitions: entries.map(({ partition }) => partition) }];
      const added = { ...producer, verifyOnly: false, topics };
      if (!isVersion2) await ask((connection) => sendRequest(connection, 'AddPartitionsToTxn', [added]));
      await produce(admin, entries, { producer, isVersion2 });
    },
    async end(isCommitted) {
      const end = [transactionalId, producerId, producerEpoch, isCommitted] as const;
      await ask<unknown>((connection) =>
        isVersion2 ? endTxnV5.async(connection, ...end) : sendRequest(connection, 'EndTxn', ...end),
      );
    },
  };
}

const abortEvery = 3;

/** Each transaction writes to all partitions, so the next one shows that every leader has its marker. */
export function runTransactions(ledger: Ledger, transactionalId: string, partitions: number[]): Round {
  // A round that Kafka refuses does not count, so any three transactions in a row include an abort.
  let written = 0;
  return async (admin) => {
    const transaction = await begin(admin, transactionalId, transactionTimeoutMs);
    const entries = createEntries(ledger, pastTopics.work, partitions);
    let isCommitted = false;
    const send = async (): Promise<void> => {
      await transaction.write(entries);
      isCommitted = ++written % abortEvery !== 0;
      await transaction.end(isCommitted);
    };
    await ledger.record({ origin: 'transaction', entries }, send, () => !isCommitted);
  };
}

export interface OpenTransaction {
  topic: string;
  /** @throws EnvironmentError if the coordinator has not accepted the commit within a minute */
  commit(): Promise<void>;
}

/** The default of the Java client. */
const openForMs = 60_000;
const passingErrors = [
  ...passingWriteErrors,
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  // For the other partitions of a request that has an unknown one.
  'OPERATION_NOT_ATTEMPTED',
];

/**
 * Writes to a topic of its own, because a later transaction of the same producer would end this one too.
 * @param number counts such transactions, from 1
 * @throws EnvironmentError if Kafka has not acknowledged the records within a minute
 */
export async function openTransaction(
  { admin, ledger }: Office,
  number: number,
  replicas: number,
): Promise<OpenTransaction> {
  const topic = `${pastPrefix}transaction${number}`;
  const { length: brokers } = await registeredBrokers(admin);
  await admin.createTopic(describeTopic(topic, brokers, Math.min(replicas, brokers)));
  const entries = createEntries(ledger, topic, range(brokers));
  const write = async (): Promise<Transaction> => {
    const transaction = await begin(admin, topic, openForMs);
    await transaction.write(entries);
    return transaction;
  };
  const { end } = await retryRequest('no transaction can be written', write, passingErrors);
  const commit = (): Promise<void> =>
    retryRequest('the transaction cannot be committed', () => end(true), passingErrors);
  return { topic, commit: () => ledger.record({ origin: 'transaction', entries }, commit) };
}

const triedIds = 20;

/** @returns a transactional id for each broker that coordinates any; one id if there is no coordinator */
export async function chooseTransactionalIds({ connections }: Admin): Promise<string[]> {
  const ids = Array.from({ length: triedIds }, (_, number) => `${pastPrefix}${number}`);
  // The first request creates the topic of the coordinators.
  const findAll = () => Promise.all(ids.map((id) => findCoordinator(connections, 'transaction', id)));
  const found = await ifPossible(
    retryRequest('there is no coordinator', findAll, ['COORDINATOR_NOT_AVAILABLE']),
  );
  return [...new Map(ids.map((id, index) => [found?.[index]?.broker, id])).values()];
}
