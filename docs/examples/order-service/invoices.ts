/** Writes an invoice for each order. kafkajs commits the offset of an order after its invoice is written. */
import { Kafka, logLevel } from 'kafkajs';

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS!.split(',');
const kafka = new Kafka({ clientId: 'invoices', brokers, logLevel: logLevel.ERROR });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: 'invoices', sessionTimeout: 10_000 });

await producer.connect();
await consumer.subscribe({ topic: 'orders' });
await consumer.run({
  async eachMessage({ message: { key, value } }) {
    const { id, amount } = JSON.parse(String(value));
    await producer.send({
      topic: 'invoices',
      messages: [{ key, value: JSON.stringify({ order: id, amount }) }],
    });
  },
});
