/** Writes an invoice for each order. It has a bug that never shows while everything is running. */
import { Kafka } from 'kafkajs';

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'invoices' });

async function writeInvoice(order) {
  const invoice = { order: order.id, cents: order.cents };
  await producer.send({ topic: 'invoices', messages: [{ key: order.id, value: JSON.stringify(invoice) }] });
}

await producer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  async eachMessage({ message }) {
    const order = JSON.parse(message.value);
    writeInvoice(order);
  },
});
