/**
 * The client of the team's applications. It gives up early, because its programs start again by themselves.
 */
import '../../../with-kafkajs-fixes.ts';
import kafkajs from 'kafkajs';
import { kafkajsAccess } from '../../../../src/kafka/requests/security.ts';
import { getAccess, logins } from '../cluster/layout.ts';

export const shopClient = new kafkajs.Kafka({
  ...kafkajsAccess(getAccess(logins.shop)),
  clientId: 'shop',
  logLevel: kafkajs.logLevel.NOTHING,
  requestTimeout: 8_000,
  retry: { retries: 3, initialRetryTime: 200, maxRetryTime: 500 },
});

export const createProducer = (options: kafkajs.ProducerConfig = {}) =>
  shopClient.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, ...options });

/** Until it knows a topic, kafkajs asks for the metadata of all topics, and fails on the broken partition. */
export async function connectProducer(producer: kafkajs.Producer, topic: string): Promise<void> {
  await producer.connect();
  await producer.send({ topic, messages: [] });
}
