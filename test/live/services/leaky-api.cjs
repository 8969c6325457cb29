/**
 * An API that writes each order to Kafka. When a send fails or takes a second, it tries once more with a new
 * producer.
 * Arguments: the port, and what it leaks. `producers` are idempotent, and `connections` are never closed.
 */
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { Kafka, logLevel } = require('kafkajs');

const [port, leak] = process.argv.slice(2);
const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  retry: { retries: 1, initialRetryTime: 50 },
  logLevel: logLevel.NOTHING,
});
const shared = kafka.producer();

async function sendAgain(record) {
  const producer = kafka.producer({ idempotent: leak === 'producers' });
  try {
    await producer.connect();
    await producer.send(record);
  } finally {
    if (leak !== 'connections') await producer.disconnect();
  }
}

const server = createServer(async (request, response) => {
  try {
    const order = await text(request);
    const record = { topic: 'orders', messages: [{ key: order, value: order }] };
    const isSent = await Promise.race([shared.send(record), sleep(1_000)]).catch(() => false);
    if (!isSent) await sendAgain(record);
  } catch (error) {
    console.error(`could not write an order: ${error.message}`);
    response.statusCode = 503;
  }
  response.end();
});
void shared.connect().then(() => server.listen(Number(port), '127.0.0.1'));
