/**
 * Producers over kafkajs: one for applications, with kafkajs's own retries, and one for transactions.
 *
 * Known problems of kafkajs 2.2.4 that runs may show:
 * - If idempotent, it sends one request at a time to each broker, and retries without end. Its sequence
 *   numbers count requests, not records: after a failed request the next record gets the same number. If the
 *   broker did write the first record, it takes the next one for a duplicate and acknowledges it without
 *   writing it, and the retry writes the first record twice.
 * - A record that waits 65.5 s for its turn is dropped (KafkaJSLockTimeout).
 */
import type { Producer as KafkajsProducer, ProducerConfig, RecordMetadata, Transaction } from 'kafkajs';
import { allSettledOrThrow } from '../../base/promises.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { OperationError } from '../../model/history/entry.ts';
import { type Attempt, failed, type Producer, sentTo } from '../requests/attempt.ts';
import { kafkajsError } from '../requests/client-errors.ts';
import { kafkajs } from '../requests/libraries.ts';
import { encodePayload } from '../requests/payload.ts';
import { type RequestLog, requestLog } from '../requests/request-log.ts';
import { kafkajsAccess } from '../requests/security.ts';
import { createKafkajsClient } from './kafkajs-fixes.ts';
import { describeTimeout, kafkajsSettings } from './kafkajs-settings.ts';
import type { ProducerOptions } from './library.ts';

const getProducerOptions = (): ProducerConfig => ({
  allowAutoTopicCreation: false,
  createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
});
/** kafkajs's documentation requires this for idempotent producers. */
const idempotentOptions = { idempotent: true, maxInFlightRequests: 1 };

/**
 * Opens one producer for all partitions. It may send several records at once, but never two in one request.
 */
export async function kafkajsApplication(options: ProducerOptions): Promise<Producer> {
  const { access, clientId, topic, acks, idempotent = false, settings = {} } = options;
  const { client, own } = kafkajsSettings(settings);
  const requests = requestLog();
  const kafka = createKafkajsClient({
    clientId,
    ...kafkajsAccess(access),
    socketFactory: requests.sockets,
    ...client,
  });
  const producer = kafka.producer({ ...getProducerOptions(), ...(idempotent && idempotentOptions), ...own });
  producer.on(producer.events.REQUEST_TIMEOUT, (event) => options.log?.(describeTimeout(event)));
  await producer.connect();
  return {
    async send(partition, value) {
      try {
        const messages = [{ partition, value: encodePayload(value) }];
        // Without acknowledgements (acks=0) there is no metadata.
        const [written] = await producer.send({ topic, acks, messages });
        const offset = written?.baseOffset === undefined ? {} : { offset: Number(written.baseOffset) };
        return { outcome: 'ok', ...offset, ...sentTo(requests.of(partition, value)) };
      } catch (error) {
        return failed(kafkajsError(error), requests.of(partition, value));
      } finally {
        requests.forget(value);
      }
    },
    close: () => producer.disconnect(),
  };
}

/** A transaction has at most one record for each partition. */
export interface TransactionalRecord {
  partition: number;
  value: string;
}

export interface TransactionalProducer {
  /**
   * Sends the records in one transaction and ends it. Returns an attempt for each record, in the same order:
   *
   * - `ok`: the coordinator acknowledged the commit.
   * - `fail`: the record was never sent or was refused, or the coordinator acknowledged the abort, or refused
   *   it for its state. The error is ABORTED after a requested abort, otherwise the reason for the abort.
   * - `unknown`: the commit or the abort was not acknowledged. Even a refused commit may succeed: a
   *   coordinator that loses leadership of its log while it waits for followers returns NOT_COORDINATOR.
   */
  run(records: readonly TransactionalRecord[], end: 'commit' | 'abort'): Promise<Attempt[]>;
  close(): Promise<void>;
}

interface TransactionalOptions {
  access: Access;
  topic: string;
  transactionalId: string;
  /**
   * Whether to pass all records of a transaction to kafkajs in one call, with which kafkajs 2.2.4 loses
   * records. If the first attempt does not reach the leader of a partition, and leadership moves to a broker
   * that was reached, kafkajs takes that broker's old response for this partition too (sendMessages.js,
   * responsePerBroker). It never sends the record, and still commits the transaction.
   */
  oneSend: boolean;
}

/** Opens a transactional producer with the options that kafkajs's documentation requires. */
export async function kafkajsTransactions(options: TransactionalOptions): Promise<TransactionalProducer> {
  const { access, topic, transactionalId, oneSend } = options;
  const requests = requestLog();
  const kafka = createKafkajsClient({
    clientId: 'kafka-chaos-transactions',
    ...kafkajsAccess(access),
    socketFactory: requests.sockets,
  });
  return await transactionalProducer({ topic, oneSend }, requests, async () => {
    const producer = kafka.producer({ ...getProducerOptions(), ...idempotentOptions, transactionalId });
    await producer.connect();
    return producer;
  });
}

/** The parts of kafkajs that are used. */
type OpenTransaction = Pick<Transaction, 'send' | 'commit' | 'abort'>;
type Connected = Pick<KafkajsProducer, 'disconnect'> & { transaction(): Promise<OpenTransaction> };

/**
 * Replaces the producer after every error. With the same transactional id, the coordinator then ends the old
 * transaction and fences the old producer. Kafka's Java client increases the epoch instead, but kafkajs
 * reuses the sequence number of a failed request, and cannot continue after a failed commit.
 * @param connect opens a producer, always with the same transactional id
 */
export async function transactionalProducer(
  { topic, oneSend }: Pick<TransactionalOptions, 'topic' | 'oneSend'>,
  requests: Pick<RequestLog, 'of' | 'forget'>,
  connect: () => Promise<Connected>,
): Promise<TransactionalProducer> {
  let current: Connected | undefined = await connect();
  const requestsOf = ({ partition, value }: TransactionalRecord) => requests.of(partition, value);

  const send = async (transaction: OpenTransaction, records: readonly TransactionalRecord[]) => {
    const messages = records.map(({ partition, value }) => ({ partition, value: encodePayload(value) }));
    if (oneSend) return await transaction.send({ topic, messages });
    const sent = messages.map((message) => transaction.send({ topic, messages: [message] }));
    // An abort must not overtake pending sends.
    return (await allSettledOrThrow(sent)).flat();
  };

  const run: TransactionalProducer['run'] = async (records, end) => {
    let transaction: OpenTransaction | undefined;
    let written: RecordMetadata[];
    try {
      current ??= await connect();
      transaction = await current.transaction();
      written = await send(transaction, records);
    } catch (error) {
      const isAborted = await transaction?.abort().then(
        () => true,
        () => false,
      );
      abandon();
      return records.map((record) => ({
        ...failed(kafkajsError(error), requestsOf(record)),
        ...(isAborted && { outcome: 'fail' }),
      }));
    }
    try {
      await transaction[end]();
    } catch (error) {
      abandon();
      const result = judgeFailedEnd(end, kafkajsError(error));
      return records.map((record) => ({ ...result, ...sentTo(requestsOf(record)) }));
    }
    const offsets = new Map(written.map(({ partition, baseOffset }) => [partition, Number(baseOffset)]));
    return records.map((record) => ({
      ...(end === 'abort' ? aborted : committed(offsets.get(record.partition))),
      ...sentTo(requestsOf(record)),
    }));
  };

  const abandon = () => {
    // Not awaited: kafkajs waits for responses that may never come.
    current?.disconnect().catch(() => {});
    current = undefined;
  };

  return {
    async run(records, end) {
      try {
        return await run(records, end);
      } finally {
        for (const { value } of records) requests.forget(value);
      }
    },
    async close() {
      await current?.disconnect();
    },
  };
}

/**
 * A coordinator that refuses an abort because of the transaction's state has committed what the application
 * never asked it to.
 */
export const judgeFailedEnd = (end: 'commit' | 'abort', error: OperationError): Attempt => ({
  outcome: end === 'abort' && error.name === 'INVALID_TXN_STATE' ? 'fail' : 'unknown',
  error,
});

/** There is no offset for a record that kafkajs did not send (see `oneSend`). */
function committed(offset: number | undefined): Attempt {
  return { outcome: 'ok', ...(offset !== undefined && { offset }) };
}

const aborted = { outcome: 'fail', error: { name: 'ABORTED' } } as const;
