import type { Message } from 'kafkajs';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import type { Access } from '../../model/cluster/access.ts';
import { createKafkajsClient } from '../clients/kafkajs-fixes.ts';
import { kafkajsError } from './client-errors.ts';
import { kafkajs } from './libraries.ts';
import { nameResources } from './own-resources.ts';
import { kafkajsAccess } from './security.ts';

type Records = readonly (Message & { topic: string })[];

/**
 * Kafka creates and loads its topic for transactions on the first request, which takes long on a busy
 * machine.
 */
const retries = { retries: Infinity, minTimeout: 100, maxTimeout: 1_000, maxRetryTime: 120_000 };
const permanentError = /AUTHORIZATION_FAILED|AUTHENTICATION_FAILED|INVALID_TRANSACTION_TIMEOUT/;

const explainToService = (error: string): string =>
  `could not write an aborted transaction to the input topic: ${error}; use --no-aborted-input to test the service without aborted transactions`;

/**
 * Writes records in a transaction, and aborts it. They stay in the log, and only `read_committed` consumers
 * skip them.
 *
 * kafkajs retries only some requests of a transaction, and never EndTxn. So the whole transaction is retried,
 * with the same transactional id: Kafka then aborts what the previous attempt left open.
 * @param explain turns the name of Kafka's error into a message
 * @throws EnvironmentError if Kafka refuses the transaction, or still fails after two minutes
 */
export async function writeAborted(
  access: Access,
  records: Records,
  signal: AbortSignal,
  explain = explainToService,
): Promise<void> {
  const transactionalId = nameResources().topic;
  const attempt = () =>
    writeOnce(access, transactionalId, records).catch((cause: unknown) => {
      throw new EnvironmentError(explain(kafkajsError(cause).name), { cause });
    });
  await pRetry(attempt, {
    ...retries,
    signal,
    shouldRetry: ({ error }) => !permanentError.test(kafkajsError(error.cause).name),
  });
}

async function writeOnce(access: Access, transactionalId: string, records: Records): Promise<void> {
  const kafka = createKafkajsClient({
    clientId: 'kafka-chaos',
    connectionTimeout: 5_000,
    retry: { retries: 3, initialRetryTime: 100 },
    ...kafkajsAccess(access),
  });
  const producer = kafka.producer({
    transactionalId,
    transactionTimeout: 10_000,
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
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
