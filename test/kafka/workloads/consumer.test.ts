import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EnvironmentError } from '../../../src/base/errors.ts';
import type { ConsumerOptions } from '../../../src/kafka/clients/kafkajs-consumer.ts';
import { startConsumer } from '../../../src/kafka/workloads/consumer.ts';
import type { RunClock } from '../../../src/model/history/clock.ts';
import type { Entry } from '../../../src/model/history/entry.ts';

const client = vi.hoisted(() => ({
  joins: true,
  closed: 0,
  close: async () => {},
  options: undefined as ConsumerOptions | undefined,
}));

vi.mock('../../../src/kafka/clients/kafkajs-consumer.ts', () => ({
  async kafkajsConsumer(options: ConsumerOptions) {
    client.options = options;
    if (!client.joins) {
      options.signal!.throwIfAborted();
      await new Promise((_, reject) => {
        options.signal!.addEventListener('abort', () => reject(options.signal!.reason));
      });
    }
    return {
      close() {
        client.closed += 1;
        return client.close();
      },
    };
  },
}));

beforeEach(() => {
  vi.useFakeTimers();
  Object.assign(client, { joins: true, closed: 0, close: async () => {} });
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const clock: RunClock = { startedAt: new Date(0), now: () => 0, at: () => 0 };

function start(signal = new AbortController().signal) {
  const delivered: string[] = [];
  const record = (entry: Entry) => {
    if (entry.type === 'operation') delivered.push(entry.value);
  };
  const options = {
    access: { bootstrapServers: [] },
    topic: 't',
    groupId: 'g',
    readUncommitted: false,
    signal,
    record,
  };
  return { delivered, consumer: startConsumer(clock, options) };
}

test('stops once, closes its connections, and delivers nothing afterwards', async () => {
  const { consumer: starting, delivered } = start();
  const consumer = await starting;
  const deliver = (value: string) =>
    client.options!.onDelivery({ partition: 0, offset: 0, value, corrupted: false });
  deliver('before');
  await Promise.all([consumer.stop(), consumer.stop()]);
  deliver('after');
  expect(client.closed).toBe(1);
  expect(delivered).toEqual(['before']);
  const refused = consumer
    .getGate()
    .sockets({ host: '127.0.0.1', port: 1, ssl: {} as never, onConnect() {} });
  refused.on('error', () => {});
  expect(consumer.getGate().refused()).toBe(1);
});

test('a killed consumer cannot reach a broker, and its successor can', async () => {
  const consumer = await start().consumer;
  const gate = consumer.getGate();
  await consumer.kill();
  expect(consumer.hasExited()).toBe(true);
  gate.sockets({ host: '127.0.0.1', port: 1, ssl: {} as never, onConnect() {} }).on('error', () => {});
  expect(gate.refused()).toBe(1);
  consumer.restart();
  expect(consumer.hasExited()).toBe(false);
  expect(consumer.getGate()).not.toBe(gate);
  await consumer.stop();
});

test.each([
  ['hangs', () => new Promise<void>(() => {})],
  ['fails', () => Promise.reject(new Error('no connection'))],
])('stops even if leaving the group %s', async (_, close) => {
  client.close = close;
  const consumer = await start().consumer;
  const stopped = consumer.stop();
  await vi.advanceTimersByTimeAsync(3_000);
  await expect(stopped).resolves.toBeUndefined();
});

test('stops joining after a timeout or an interruption', async () => {
  client.joins = false;
  const timeout = new AbortController();
  // Fake timers do not affect AbortSignal.timeout.
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(timeout.signal);
  const [slow, interrupted] = [start(), start(AbortSignal.abort(new Error('Ctrl-C')))];
  await expect(interrupted.consumer).rejects.toThrow('Ctrl-C');
  const refused = expect(slow.consumer).rejects.toThrow(EnvironmentError);
  timeout.abort(new Error('time is over'));
  await refused;
});
