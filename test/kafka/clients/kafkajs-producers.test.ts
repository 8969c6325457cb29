import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  kafkajsTransactions,
  type TransactionalProducer,
  transactionalProducer,
} from '../../../src/kafka/clients/kafkajs-producers.ts';
import { type FakeBroker, fakeBroker } from '../requests/fake-broker.ts';

const messageTooLarge = 10;
const notCoordinator = 16;
const invalidProducerEpoch = 47;

let broker: FakeBroker;
let producer: TransactionalProducer;
const connect = (oneSend: boolean) =>
  kafkajsTransactions({
    access: { bootstrapServers: [broker.server] },
    topic: 'topic',
    transactionalId: 'test',
    oneSend,
  });
beforeEach(async () => {
  broker = await fakeBroker('topic', 2, 7);
  producer = await connect(true);
  broker.requests.length = 0;
});
afterEach(async () => {
  broker.close();
  await producer.close();
});

const records = (number: number) => [
  { partition: 0, value: `t-0/${number}` },
  { partition: 1, value: `t-1/${number}` },
];
const run = (number: number, end: 'commit' | 'abort' = 'commit') => producer.run(records(number), end);

describe('a transactional producer', () => {
  test('returns the offsets of committed records', async () => {
    expect(await run(0)).toEqual([
      { outcome: 'ok', offset: 0, server: broker.server },
      { outcome: 'ok', offset: 0, server: broker.server },
    ]);
    expect((await run(1)).map(({ offset }) => offset)).toEqual([1, 1]);
    expect(broker.requests).toEqual(['init', 'produce', 'commit', 'produce', 'commit']);
  });

  test('returns fail after a requested abort', async () => {
    expect(await run(0, 'abort')).toEqual(
      [0, 1].map(() => ({ outcome: 'fail', error: { name: 'ABORTED' }, server: broker.server })),
    );
    expect(broker.requests).toEqual(['init', 'produce', 'abort']);
  });

  test('aborts after a failed send, and returns its error', async () => {
    broker.produceReplies = [invalidProducerEpoch];
    expect(await run(0)).toMatchObject(
      [0, 1].map(() => ({ outcome: 'fail', error: { name: 'INVALID_PRODUCER_EPOCH' } })),
    );
    expect(broker.requests).toEqual(['init', 'produce', 'abort']);
  });

  test('returns unknown if the abort is not acknowledged', async () => {
    broker.produceReplies = [invalidProducerEpoch];
    broker.endReplies = [notCoordinator];
    expect((await run(0)).map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown']);
  });

  test('returns fail if every record was refused, even without an acknowledged abort', async () => {
    broker.produceReplies = [messageTooLarge];
    broker.endReplies = ['cut'];
    expect((await run(0)).map(({ outcome }) => outcome)).toEqual(['fail', 'fail']);
  });

  test.each(['commit', 'abort'] as const)('returns unknown if the %s has no response', async (end) => {
    broker.endReplies = ['cut'];
    expect(await run(0, end)).toMatchObject(
      [0, 1].map(() => ({ outcome: 'unknown', error: { name: 'CONNECTION_CLOSED' } })),
    );
  });

  test('continues with a new producer after an error', async () => {
    broker.produceReplies = [invalidProducerEpoch];
    await run(0);
    broker.endReplies = ['cut'];
    await run(1);
    broker.requests.length = 0;
    expect((await run(2)).map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
    expect(broker.requests.filter((each) => each !== 'init')).toEqual(['produce', 'commit']);
    expect(broker.requests).toContain('init');
  });

  test('returns fail without a coordinator, and looks for it again', async () => {
    let connections = 0;
    const noCoordinator = async () => {
      connections++;
      const transaction = () => Promise.reject(new Error('no coordinator'));
      return { transaction, disconnect: async () => {} };
    };
    const nothingSent = { of: () => [], forget: () => {} };
    const producer = await transactionalProducer(
      { topic: 'topic', oneSend: true },
      nothingSent,
      noCoordinator,
    );
    const attempt = { outcome: 'fail', error: { name: 'Error' } };
    expect(await producer.run(records(0), 'commit')).toEqual([attempt, attempt]);
    expect(await producer.run(records(1), 'commit')).toEqual([attempt, attempt]);
    expect(connections).toBe(2);
  });

  test('sends each record separately without oneSend', async () => {
    const separate = await connect(false);
    broker.requests.length = 0;
    expect((await separate.run(records(0), 'commit')).map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
    expect(broker.requests.filter((each) => each !== 'init')).toEqual(['produce', 'produce', 'commit']);
    broker.produceReplies = [messageTooLarge];
    expect((await separate.run(records(1), 'commit')).map(({ outcome }) => outcome)).toEqual([
      'fail',
      'fail',
    ]);
    expect(broker.requests.at(-1)).toBe('abort');
    await separate.close();
  });
});
