import { Kafka, logLevel, type Message, Partitioners } from 'kafkajs';
import type { Access } from '../cluster/access.ts';
import { nameResources } from './own-resources.ts';
import { kafkajsAccess } from './security.ts';

/** Writes records in a transaction, and aborts it. They stay in the log, and only `read_committed` consumers skip them. */
export async function writeAborted(
  access: Access,
  records: readonly (Message & { topic: string })[],
): Promise<void> {
  const client = { clientId: 'kafka-chaos', logLevel: logLevel.NOTHING, ...kafkajsAccess(access) };
  const producer = new Kafka(client).producer({
    transactionalId: nameResources().topic,
    transactionTimeout: 10_000,
    createPartitioner: Partitioners.DefaultPartitioner,
    // Kafka creates its topic for transactions on the first request.
    retry: { retries: 20, initialRetryTime: 100, maxRetryTime: 1_000 },
  });
  try {
    await producer.connect();
    const transaction = await producer.transaction();
    for (const { topic, ...message } of records) await transaction.send({ topic, messages: [message] });
    await transaction.abort();
  } finally {
    await producer.disconnect();
  }
}
