/**
 * Transactions of version 2 (KIP-890, Kafka 4.0): the broker adds partitions by itself, and each end of a
 * transaction raises the epoch. No library for Node.js has them, so these are plain requests.
 */

import { allSettledOrThrow } from '../../base/promises.ts';
import type { Access } from '../../model/cluster/access.ts';
import { openAdmin } from '../requests/admin.ts';
import { sendRequest } from '../requests/apis.ts';
import type { Attempt } from '../requests/attempt.ts';
import { platformaticError } from '../requests/client-errors.ts';
import { findCoordinator } from '../requests/group-offsets.ts';
import { findLeaders } from '../requests/log-requests.ts';
import { encodePayload } from '../requests/payload.ts';
import { type Request, retryRequest } from '../requests/request.ts';
import { type Epoch, endTxnV5, produceV12 } from '../requests/transactions-v2.ts';
import { judgeFailedEnd, type TransactionalProducer, type TransactionalRecord } from './kafkajs-producers.ts';

/** As the Java client has them. */
const requestTimeoutMs = 30_000;
const transactionTimeoutMs = 60_000;
const transientErrors = [
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
];

export async function transactionsV2(options: {
  access: Access;
  topic: string;
  transactionalId: string;
}): Promise<TransactionalProducer> {
  const { access, topic, transactionalId } = options;
  const admin = openAdmin(access, 'kafka-chaos-transactions', { requestTimeoutMs });
  const { connections } = admin;
  const retry = <T>(attempt: () => Promise<T>) =>
    retryRequest('the transaction failed', attempt, transientErrors);
  const askCoordinator = <T>(request: Request<T>) =>
    retry(async () =>
      connections.send((await findCoordinator(connections, 'transaction', transactionalId)).server, request),
    );
  /** It also aborts a transaction that is open. */
  const begin = (): Promise<Epoch> =>
    askCoordinator((connection) =>
      sendRequest(connection, 'InitProducerId', transactionalId, transactionTimeoutMs, -1n, -1),
    );
  const write = ({ producerId, producerEpoch }: Epoch, { partition, value }: TransactionalRecord) =>
    retry(async () => {
      const { server } = (await findLeaders(admin, topic))[partition]!;
      const messages = [{ topic, partition, value: encodePayload(value) }];
      const batch = { transactionalId, producerId, producerEpoch };
      await connections.send(server, (connection) =>
        produceV12.async(connection, -1, requestTimeoutMs, messages, batch),
      );
    });

  let epoch: Epoch | undefined = await begin();
  const run = async (records: readonly TransactionalRecord[], end: 'commit' | 'abort'): Promise<Attempt> => {
    try {
      const own = epoch ?? (await begin());
      epoch = undefined;
      await allSettledOrThrow(records.map((record) => write(own, record)));
      epoch = await askCoordinator((connection) =>
        endTxnV5.async(connection, transactionalId, own.producerId, own.producerEpoch, end === 'commit'),
      );
      return end === 'commit' ? { outcome: 'ok' } : { outcome: 'fail', error: { name: 'ABORTED' } };
    } catch (error) {
      return judgeFailedEnd(end, platformaticError(((error as Error).cause ?? error) as Error));
    }
  };
  return {
    async run(records, end) {
      const attempt = await run(records, end);
      return records.map(() => attempt);
    },
    close: () => admin.close(),
  };
}
