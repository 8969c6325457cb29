// Shows that kafkajs never tries its second broker while the first one is silent.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { Kafka, logLevel } from 'kafkajs';

/** Accepts connections and never responds, like a broker that hangs. */
async function listen(name) {
  const server = createServer((socket) =>
    socket.on('data', () => console.log(`the consumer asks the ${name} broker`)),
  );
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `127.0.0.1:${server.address().port}`;
}

const brokers = [await listen('first'), await listen('second')];
const kafka = new Kafka({ brokers, requestTimeout: 1_000, logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'billing' });
// A consumer that has crashed restarts like this.
for (let attempt = 1; attempt <= 5; attempt++) {
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders' }).catch(({ message }) => console.log(message));
  await consumer.disconnect();
}
process.exit();
