/** A client program that writes and reads with the request versions of Kafka 0.10, which Kafka 4 refuses. */
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import kafkajs from 'kafkajs';
import '../../with-kafkajs-fixes.ts';

const { requests } = createRequire(import.meta.url)('kafkajs/src/protocol/requests/index.js');
requests.Produce.versions = [2];
requests.Fetch.versions = [3];

const { env } = process;
const topic = env.KAFKA_TOPIC!;
const kafka = new kafkajs.Kafka({
  brokers: env.KAFKA_BOOTSTRAP_SERVERS!.split(','),
  clientId: env.KAFKA_CLIENT_ID!,
  logLevel: kafkajs.logLevel.NOTHING,
});
const report = (name: string, facts: object = {}): void => console.log(JSON.stringify({ name, ...facts }));
const input = createInterface({ input: process.stdin }).on('close', () => process.exit());

if (process.argv[2] === 'produce') {
  const producer = kafka.producer({ retry: { retries: 1 } });
  await producer.connect();
  input.on('line', async (line) => {
    const { partition, value } = JSON.parse(line);
    try {
      const messages = [{ partition, value: Buffer.from(value, 'latin1') }];
      const [written] = await producer.send({ topic, messages });
      report('producer_send_success', { value, partition, offset: Number(written!.offset) });
    } catch (error) {
      const { name: exception, message } = error as Error;
      report('producer_send_error', { value, exception, message });
    }
  });
} else {
  const consumer = kafka.consumer({ groupId: env.KAFKA_GROUP_ID!, maxWaitTimeInMs: 500 });
  // Otherwise, the run would wait for more than a minute for this consumer to catch up.
  consumer.on(consumer.events.CRASH, () => setTimeout(() => process.exit(1), 60_000));
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ partition, message: { offset, value } }) =>
      report('record_data', { partition, offset: Number(offset), value: value!.toString('latin1') }),
  });
}
report('startup_complete');
