import kafkajs from 'kafkajs';
import { readSettings, servers } from './settings.mjs';

// The client, the producer, the consumer and their retries each pick the options that they know.
const [writing, reading] = ['PRODUCER_SETTINGS', 'CONSUMER_SETTINGS'].map(readSettings);
const createClient = (settings) => new kafkajs.Kafka({ brokers: servers, ...settings });
const producer = createClient(writing).producer({ ...writing, retry: writing });
const consumer = createClient(reading).consumer({ groupId: 'billing', ...reading, retry: reading });

consumer.on(consumer.events.CRASH, ({ payload }) => {
  if (payload.restart === false) process.exit(1);
});
process.once('SIGTERM', async () => {
  await consumer.disconnect();
  await producer.disconnect();
  process.exit(0);
});

await producer.connect();
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  // kafkajs commits when this function has returned, and repeats the batch if it throws.
  async eachBatch({ batch }) {
    const messages = batch.messages.map(({ key, value }) => ({ key, value }));
    await producer.send({ topic: 'invoices', messages });
  },
});
