/** Each argument turns on a trait. All consumers belong to one client, so they have the same client id. */
import kafkajs from 'kafkajs';
import { servers } from './settings.mjs';

const traits = new Set(process.argv.slice(2));
const client = new kafkajs.Kafka({ clientId: 'billing', brokers: servers });
const producer = client.producer();
const consumers = [];

async function consume(topic, settings, eachBatch) {
  const consumer = client.consumer({ maxWaitTimeInMs: 500, ...settings });
  consumers.push(consumer);
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachBatch });
  return consumer;
}

async function bill({ batch }) {
  const messages = batch.messages.map(({ key, value }) => ({ key, value }));
  await producer.send({ topic: 'invoices', messages });
}

process.once('SIGTERM', async () => {
  await Promise.all(consumers.map((consumer) => consumer.disconnect()));
  await producer.disconnect();
  process.exit(0);
});

await producer.connect();
const [orders] = await Promise.all([
  consume('orders', { groupId: 'billing', sessionTimeout: 15_000 }, bill),
  traits.has('reads-refunds') && consume('refunds', { groupId: 'refunds', sessionTimeout: 10_000 }, () => {}),
]);
// kafkajs also commits the offset of a seek.
if (traits.has('seeks-to-start'))
  for (const partition of [0, 1, 2]) orders.seek({ topic: 'orders', partition, offset: '0' });
