/** Relies on kafkajs to restart a consumer that has crashed. */
import kafkajs from 'kafkajs';
import { readSettings, servers } from './settings.mjs';

// Stands for other work that keeps the process alive, such as a web server.
setInterval(() => {}, 60_000);

const settings = { ...readSettings('PRODUCER_SETTINGS'), ...readSettings('CONSUMER_SETTINGS') };
const client = new kafkajs.Kafka({ brokers: servers, ...settings, retry: settings });
const [orders, invoices] = [client.consumer({ groupId: 'billing', ...settings }), client.producer(settings)];
const toInvoice = ({ key, value }) => ({ key, value });

await Promise.all([orders.connect(), invoices.connect()]);
await orders.subscribe({ topic: 'orders', fromBeginning: true });
await orders.run({
  eachBatch: ({ batch }) => invoices.send({ topic: 'invoices', messages: batch.messages.map(toInvoice) }),
});
