import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Producer } from '../../../src/kafka/requests/attempt.ts';
import { rawReader } from '../../../src/kafka/requests/raw-reader.ts';
import { type Answer, batch } from './fake-batches.ts';
import { type FakeBroker, fakeBroker } from './fake-broker.ts';

let broker: FakeBroker;
let reader: Producer;
let newest: number | undefined;

beforeEach(async () => {
  newest = 1;
  broker = await fakeBroker('topic', 1, 9);
  reader = await rawReader({
    access: { bootstrapServers: [broker.server] },
    clientId: 'test',
    topic: 'topic',
    giveUpAfterMs: 500,
    isolation: 'read_committed',
    newestOffset: () => newest,
  });
});
afterEach(async () => {
  broker.close();
  await reader.close();
});

const read = () => reader.send(0, 'reader-0/0');
const empty: Answer = { highWatermark: 1, bytes: Buffer.of() };

test('reads the newest acknowledged record', async () => {
  const offsets: number[] = [];
  broker.fetchReply = (offset) => {
    offsets.push(offset);
    return { highWatermark: 2, bytes: batch(1, ['a'], { compression: 'gzip' }) };
  };
  expect(await read()).toEqual({ outcome: 'ok', server: broker.server, offset: 1 });
  expect(offsets).toEqual([1]);
});

test('waits until the record is visible', async () => {
  const answers = [empty, empty, { highWatermark: 2, bytes: batch(1, ['a']) }];
  broker.fetchReply = () => answers.shift()!;
  expect(await read()).toMatchObject({ outcome: 'ok' });
  expect(answers).toEqual([]);
});

test('accepts newer records above the high watermark, which Kafka takes before it reads the log', async () => {
  const bytes = Buffer.concat([batch(1, ['a']), batch(2, ['b'])]);
  broker.fetchReply = () => ({ highWatermark: 2, bytes });
  expect(await read()).toMatchObject({ outcome: 'ok', offset: 1 });
});

test('gives up if the record does not become visible', async () => {
  broker.fetchReply = () => empty;
  expect(await read()).toMatchObject({ outcome: 'unknown', error: { name: 'CLIENT_TIMEOUT' } });
});

test('does not flood a new leader whose high watermark is behind', async () => {
  newest = 5;
  let fetches = 0;
  broker.fetchReply = () => {
    fetches++;
    return empty;
  };
  expect(await read()).toMatchObject({ outcome: 'unknown' });
  expect(fetches).toBeLessThan(25);
});

test('does not count a damaged record as read', async () => {
  const bytes = batch(1, ['a']);
  bytes[bytes.length - 1]! ^= 1;
  broker.fetchReply = () => ({ highWatermark: 2, bytes });
  expect(await read()).toMatchObject({ outcome: 'fail', error: { name: 'CORRUPT_MESSAGE' } });
});

test('counts an error of Kafka as a refusal, and a lost connection as unknown', async () => {
  const notLeader = 6;
  broker.fetchReply = () => ({ ...empty, errorCode: notLeader });
  expect(await read()).toMatchObject({ outcome: 'fail', error: { name: 'NOT_LEADER_OR_FOLLOWER' } });
  broker.fetchReply = () => {
    broker.close();
    return empty;
  };
  expect(await read()).toMatchObject({ outcome: 'unknown', error: { name: 'CONNECTION_CLOSED' } });
});
