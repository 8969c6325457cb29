/** Knows only one bootstrap broker. */
import { setTimeout } from 'node:timers/promises';
import { Consumer, ProduceAcks, Producer } from '@platformatic/kafka';
import { readSettings, servers } from './settings.mjs';

// This library requires a client id.
const client = { clientId: 'billing', bootstrapBrokers: [servers[0]] };
const producer = new Producer({ ...client, ...readSettings('PRODUCER_SETTINGS') });
const consumer = new Consumer({ ...client, groupId: 'billing', ...readSettings('CONSUMER_SETTINGS') });
consumer.on('error', (error) => console.error(error));

let stream;
let isStopping = false;
process.once('SIGTERM', () => {
  isStopping = true;
  stream?.close();
});

async function bill(orders) {
  const messages = orders.map(({ key, value }) => ({ topic: 'invoices', key, value }));
  await producer.send({ messages, acks: ProduceAcks.ALL });
  const offsets = new Map();
  for (const { topic, partition, offset, leaderEpoch = -1 } of orders)
    offsets.set(partition, { topic, partition, offset: offset + 1n, leaderEpoch });
  await consumer.commit({ offsets: [...offsets.values()] });
}

// An error ends the stream. The next stream begins at the committed offsets.
while (!isStopping) {
  try {
    stream = await consumer.consume({
      topics: ['orders'],
      mode: 'committed',
      fallbackMode: 'earliest',
      autocommit: false,
    });
    if (isStopping) break;
    for await (const first of stream) {
      const buffered = Array.from({ length: stream.readableLength }, () => stream.read());
      await bill([first, ...buffered]);
    }
  } catch (error) {
    console.error(error);
    await setTimeout(1_000);
  }
}
await consumer.close(true);
await producer.close();
