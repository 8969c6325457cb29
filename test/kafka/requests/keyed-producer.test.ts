import { expect, onTestFinished, test } from 'vitest';
import { openKeyedProducer } from '../../../src/kafka/requests/keyed-producer.ts';
import { fakeBroker } from './fake-broker.ts';

async function openProducer() {
  const broker = await fakeBroker('topic', 1, 9);
  const producer = await openKeyedProducer(
    { bootstrapServers: [broker.server] },
    'test',
    new Map([['topic', 1]]),
  );
  onTestFinished(async () => {
    broker.close();
    await producer.close();
  });
  const record = { topic: 'topic', partition: 0, key: Buffer.of(1), value: Buffer.of(1), headers: {} };
  return { broker, sendThree: () => Promise.all([record, record, record].map(producer.send)) };
}

test('records that wait for a connection are sent together, and each gets its offset', async () => {
  const { broker, sendThree } = await openProducer();
  expect(await sendThree()).toEqual([0, 1, 2].map((offset) => ({ outcome: 'ok', offset })));
  expect(broker.requests).toEqual(['produce']);
});

test('the records of a lost batch are unknown, and records that were never sent have failed', async () => {
  const { broker, sendThree } = await openProducer();
  broker.produceReplies = ['cut'];
  expect((await sendThree()).map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown', 'unknown']);
  broker.close();
  await expect
    .poll(async () => (await sendThree()).map(({ outcome }) => outcome))
    .toEqual(['fail', 'fail', 'fail']);
});
