import { networkInterfaces } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { MultipleErrors, NetworkError, ResponseError, TimeoutError, UserError } from '@platformatic/kafka';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { waitUntil } from '../../../src/base/promises.ts';
import { kafkajsApplication } from '../../../src/kafka/clients/kafkajs-producers.ts';
import { platformaticApplication } from '../../../src/kafka/clients/platformatic.ts';
import type { Acks, Attempt, Producer } from '../../../src/kafka/requests/attempt.ts';
import { platformaticError } from '../../../src/kafka/requests/client-errors.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { type FakeBroker, fakeBroker } from '../requests/fake-broker.ts';

const notEnoughReplicas = 19;
const notEnoughReplicasAfterAppend = 20;
const messageTooLarge = 10;

let broker: FakeBroker;
let producer: Producer;
afterEach(async () => {
  broker.close();
  await producer.close();
});

/** Opens a producer and a fake broker with the newest produce version of the client library. */
async function open(kind: 'raw' | 'kafkajs' | 'platformatic', acks: Acks = -1, idempotent?: boolean) {
  broker = await fakeBroker('topic', 2, { raw: 9, kafkajs: 7, platformatic: 11 }[kind]);
  const options = {
    access: { bootstrapServers: [broker.server] },
    clientId: 'test',
    topic: 'topic',
    acks,
    idempotent,
  };
  if (kind === 'raw') producer = await rawProducer({ ...options, giveUpAfterMs: 1_000 });
  else if (kind === 'kafkajs') producer = await kafkajsApplication(options);
  else producer = await platformaticApplication(options);
}

/** Sends until the client has noticed that its broker is down. */
async function sendWithoutBroker(): Promise<Attempt> {
  broker.close();
  let number = 0;
  return await vi.waitFor(
    async () => {
      const attempt = await producer.send(0, `a/${number++}`);
      expect(attempt).not.toHaveProperty('server');
      return attempt;
    },
    { timeout: 10_000 },
  );
}

describe.each(['raw', 'kafkajs', 'platformatic'] as const)('a %s producer', (kind) => {
  test('returns the offset and the broker', async () => {
    await open(kind);
    expect(await producer.send(1, 'a/0')).toEqual({ outcome: 'ok', offset: 0, server: broker.server });
    expect(await producer.send(1, 'a/1')).toEqual({ outcome: 'ok', offset: 1, server: broker.server });
    expect(await producer.send(0, 'a/2')).toEqual({ outcome: 'ok', offset: 0, server: broker.server });
  });

  test('returns fail for a refused record', async () => {
    await open(kind);
    broker.produceReplies = [messageTooLarge];
    expect(await producer.send(0, 'a/0')).toMatchObject({
      outcome: 'fail',
      error: { name: 'MESSAGE_TOO_LARGE', code: messageTooLarge },
      server: broker.server,
    });
  });

  test('returns ok without an offset with acks=0', async () => {
    await open(kind, 0);
    expect(await producer.send(0, 'a/0')).toEqual({ outcome: 'ok', server: broker.server });
  });
});

const hasIpv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === '::1'),
);
test.runIf(hasIpv6)('a raw producer reaches a broker with an IPv6 address', async () => {
  broker = await fakeBroker('topic', 2, 9, '::1');
  const access = { bootstrapServers: [broker.server.replace('::1', '[::1]')] };
  producer = await rawProducer({ access, clientId: 'test', topic: 'topic', acks: -1, giveUpAfterMs: 1_000 });
  expect(await producer.send(0, 'a/0')).toMatchObject({ outcome: 'ok' });
});

describe('a raw producer', () => {
  beforeEach(() => open('raw'));

  /** Lets simulated time pass as soon as the broker has the request. */
  async function sendAndWait(value: string, waitMs: number): Promise<Attempt> {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { length } = broker.requests;
    const attempt = producer.send(0, value);
    await waitUntil(async () => broker.requests.length > length, { atMostMs: 10_000, pollMs: 5 });
    await vi.advanceTimersByTimeAsync(waitMs);
    vi.useRealTimers();
    return await attempt;
  }

  test('does not retry', async () => {
    broker.produceReplies = [notEnoughReplicas];
    expect(await producer.send(0, 'a/0')).toMatchObject({
      outcome: 'fail',
      error: { name: 'NOT_ENOUGH_REPLICAS' },
    });
    expect(broker.requests).toEqual(['produce']);
  });

  test('returns unknown if the connection breaks', async () => {
    broker.produceReplies = ['cut'];
    expect(await producer.send(0, 'a/0')).toMatchObject({ outcome: 'unknown', server: broker.server });
  });

  test('returns unknown after a timeout', async () => {
    // A new connection may have to wait for its turn, which needs real timers.
    await producer.send(0, 'a/0');
    broker.produceReplies = ['silence'];
    expect(await sendAndWait('a/1', 1_000)).toMatchObject({
      outcome: 'unknown',
      error: { name: 'CLIENT_TIMEOUT' },
    });
  });

  test('keeps the connection of an attempt that it gave up, if the broker answers soon after', async () => {
    await producer.send(0, 'a/0');
    const before = broker.connections();
    broker.produceReplies = ['late'];
    const given = await sendAndWait('a/1', 1_200);
    expect(given).toEqual({ outcome: 'unknown', error: { name: 'CLIENT_TIMEOUT' }, server: broker.server });
    await setTimeout(200);
    expect(broker.connections()).toBe(before);
    expect(await producer.send(0, 'a/2')).toMatchObject({ outcome: 'ok' });
    expect(broker.connections()).toBe(before);
  });

  test('returns fail if no broker is reachable', async () => {
    const attempt = await sendWithoutBroker();
    expect(attempt).toEqual({ outcome: 'fail', error: { name: 'ECONNREFUSED' } });
  });
});

describe('an application over kafkajs', () => {
  beforeEach(() => open('kafkajs'));

  test('retries, which writes a duplicate after a broken connection', async () => {
    broker.produceReplies = [notEnoughReplicas, 'cut'];
    expect(await producer.send(0, 'a/0')).toMatchObject({ outcome: 'ok', offset: 1 });
    expect(broker.requests).toEqual(['produce', 'produce', 'produce']);
  });

  test('returns separate results for concurrent records', async () => {
    broker.produceReplies = [messageTooLarge];
    const attempts = await Promise.all([0, 1, 2].map((n) => producer.send(n % 2, `a/${n}`)));
    expect(attempts.map(({ outcome }) => outcome)).toEqual(['fail', 'ok', 'ok']);
  });

  test('returns fail if every attempt was refused', async () => {
    broker.produceReplies = [notEnoughReplicas, messageTooLarge];
    expect(await producer.send(0, 'a/0')).toMatchObject({
      outcome: 'fail',
      error: { name: 'MESSAGE_TOO_LARGE', code: messageTooLarge },
    });
    expect(broker.requests).toEqual(['produce', 'produce']);
  });

  test.each([notEnoughReplicasAfterAppend, 'cut'] as const)(
    'returns unknown if an attempt before the refusal ended with %s',
    async (reply) => {
      broker.produceReplies = [reply, messageTooLarge];
      expect(await producer.send(0, 'a/0')).toMatchObject({
        outcome: 'unknown',
        error: { name: 'MESSAGE_TOO_LARGE' },
      });
    },
  );
});

describe('an application over @platformatic/kafka', () => {
  test('considers every retry', async () => {
    await open('platformatic');
    broker.produceReplies = ['cut', messageTooLarge];
    expect(await producer.send(0, 'a/0')).toMatchObject({
      outcome: 'unknown',
      error: { name: 'MESSAGE_TOO_LARGE' },
    });
    expect(broker.requests).toEqual(['produce', 'produce']);
  });

  const refused = Object.assign(new Error('connect'), { code: 'ECONNREFUSED' });
  test.each([
    [new NetworkError('Connection to h:1 failed.', { cause: refused }), 'ECONNREFUSED'],
    [new NetworkError('Connection closed'), 'CONNECTION_CLOSED'],
    [new TimeoutError('Request timed out'), 'CLIENT_TIMEOUT'],
    [new NetworkError('Cannot get a connection', { hasStaleMetadata: true }), 'LEADER_UNKNOWN_TO_CLIENT'],
    [new UserError('Client closed while retrying produce.'), 'PLT_KFK_USER'],
    [new ResponseError(0, 11, { '/': [6, null] }, {}), 'NOT_LEADER_OR_FOLLOWER'],
  ])('returns the last error: %s', (last, name) => {
    const attempts = new MultipleErrors('produce failed 2 times.', [new NetworkError('x'), last]);
    expect(platformaticError(new MultipleErrors('Producing messages failed.', [attempts])).name).toBe(name);
  });
});

test.each(['kafkajs', 'platformatic'] as const)(
  'an idempotent producer over %s requests a producer id first',
  async (kind) => {
    await open(kind, -1, true);
    await producer.send(0, 'a/0');
    expect(broker.requests).toEqual(['init', 'produce']);
  },
);
