import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Producer } from '../../../src/kafka/requests/attempt.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { rawReader } from '../../../src/kafka/requests/raw-reader.ts';
import { type FakeBroker, fakeBroker } from './fake-broker.ts';

const notEnoughReplicas = 19;
let broker: FakeBroker;
let producer: Producer;

const listOptions = () => ({
  access: { bootstrapServers: [broker.server] },
  clientId: 'test',
  topic: 'topic',
  giveUpAfterMs: 20_000,
});

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  broker = await fakeBroker('topic', 2, 9);
  broker.throttleMs = 5_000;
  producer = await rawProducer(listOptions());
});
afterEach(async () => {
  vi.useRealTimers();
  broker.close();
  await producer.close();
});

const send = async (client = producer, partition = 0) =>
  (await client.send(partition, 'probe-0/0')).error?.name ?? 'ok';

test('the probe sends nothing to a partition for the throttle time', async () => {
  expect([await send(), await send()]).toEqual(['ok', 'THROTTLED']);
  vi.advanceTimersByTime(4_999);
  expect(await send()).toBe('THROTTLED');
  vi.advanceTimersByTime(1);
  expect(await send()).toBe('ok');
  expect(broker.requests).toEqual(['produce', 'produce']);
});

test('another partition does not queue up on the muted connection', async () => {
  await send();
  const connections = broker.connections();
  expect(await send(producer, 1)).toBe('ok');
  expect(broker.connections()).toBe(connections + 1);
});

test('a throttle does not interrupt an outage, and delays its end by a second at most', async () => {
  broker.produceReplies = [notEnoughReplicas];
  expect([await send(), await send()]).toEqual(['NOT_ENOUGH_REPLICAS', 'HELD_BACK']);
  vi.advanceTimersByTime(1_000);
  expect(await send()).toBe('ok');
});

test('a broker that dies during a throttle is noticed at once', async () => {
  await send();
  broker.close();
  await expect.poll(() => send(), { timeout: 20_000 }).toBe('ECONNREFUSED');
});

test('a fetch that a quota has emptied is no failed read', async () => {
  const reader = await rawReader({ ...listOptions(), isolation: 'read_committed', newestOffset: () => 1 });
  onTestFinished(reader.close);
  expect([await send(reader), await send(reader)]).toEqual(['THROTTLED', 'THROTTLED']);
  expect(broker.requests).toEqual(['fetch']);
});
