/**
 * Tells a transaction that hangs from one that its coordinator will still end, as kafka-transactions.sh does.
 */

import type { Admin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { findLeaders } from './log-requests.ts';

interface OpenTransaction {
  producerId: bigint;
  currentTxnStartOffset: bigint;
}

/**
 * Call it for a partition whose last stable offset has not moved for a while.
 * @returns whether no coordinator will write a marker for the oldest open transaction; false if the brokers
 *   cannot tell, as before Kafka 3.0
 */
export async function isTransactionHanging(admin: Admin, topic: string, partition: number): Promise<boolean> {
  try {
    const oldest = await findOldestTransaction(admin, topic, partition);
    if (oldest === undefined) return false;
    const { brokers } = await admin.topicState(topic);
    const awaiting = await Promise.all(
      brokers.map(({ server }) => listPartitionsAwaitingMarkers(admin, server, oldest.producerId, topic)),
    );
    if (awaiting.flat().includes(partition)) return false;
    // The marker may have arrived between the requests.
    const now = await findOldestTransaction(admin, topic, partition);
    return now?.currentTxnStartOffset === oldest.currentTxnStartOffset;
  } catch {
    return false;
  }
}

async function findOldestTransaction(
  admin: Admin,
  topic: string,
  partition: number,
): Promise<OpenTransaction | undefined> {
  const { server } = (await findLeaders(admin, topic)).find((each) => each.partition === partition)!;
  const { topics } = await admin.connections.send(server, (connection) =>
    sendRequest(connection, 'DescribeProducers', [{ name: topic, partitionIndexes: [partition] }]),
  );
  return topics[0]!.partitions[0]!.activeProducers.filter(
    ({ currentTxnStartOffset }) => currentTxnStartOffset >= 0n,
  ).sort((a, b) => Number(a.currentTxnStartOffset - b.currentTxnStartOffset))[0];
}

/**
 * A coordinator keeps a partition in a transaction until the partition has got its marker, so also in the
 * states PrepareCommit and PrepareAbort.
 */
function listPartitionsAwaitingMarkers(
  { connections }: Admin,
  coordinator: string,
  producerId: bigint,
  topic: string,
): Promise<number[]> {
  return connections.send(coordinator, async (connection) => {
    const listed = await sendRequest(connection, 'ListTransactions', [], [producerId], -1n, null);
    const ids = listed.transactionStates.map(({ transactionalId }) => transactionalId);
    if (ids.length === 0) return [];
    const { transactionStates } = await sendRequest(connection, 'DescribeTransactions', ids);
    return transactionStates
      .flatMap(({ topics }) => topics)
      .flatMap((each) => (each.topic === topic ? each.partitions : []));
  });
}
