import type { Consumer, EachBatchPayload } from 'kafkajs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type ConsumerOptions, kafkajsConsumer } from '../../../src/kafka/clients/kafkajs-consumer.ts';
import type { GroupChange } from '../../../src/kafka/clients/library.ts';
import { encodePayload } from '../../../src/kafka/requests/payload.ts';

type Committed = { topic: string; partition: number; offset: string }[];

const client = vi.hoisted(() => ({
  listeners: new Map<string, (event: { payload: unknown }) => void>(),
  commits: [] as Committed[],
  answer: async () => {},
  options: {} as Record<string, unknown>,
  run: {} as Record<string, unknown>,
  runs: 0,
  joins: true,
  disconnected: 0,
}));

vi.mock('../../../src/kafka/clients/kafkajs-fixes.ts', () => {
  const events = { GROUP_JOIN: 'join', REBALANCING: 'rebalancing', CRASH: 'crash', END_BATCH_PROCESS: 'end' };
  class Kafka {
    consumer(options: Record<string, unknown>): Partial<Consumer> {
      client.options = options;
      return {
        events: events as never,
        on: ((name: string, listener: () => void) => client.listeners.set(name, listener)) as never,
        connect: async () => {},
        disconnect: async () => {
          client.disconnected += 1;
        },
        subscribe: async () => {},
        run: async (run) => {
          client.run = run as never;
          client.runs += 1;
          if (client.joins) client.listeners.get('join')?.({ payload: {} });
        },
        commitOffsets: (offsets) => {
          client.commits.push(offsets as Committed);
          return client.answer();
        },
      };
    }
  }
  return { createKafkajsClient: () => new Kafka() };
});

beforeEach(() => {
  vi.useFakeTimers();
  client.commits = [];
  client.answer = async () => {};
  client.runs = 0;
  client.joins = true;
  client.disconnected = 0;
});
afterEach(() => {
  vi.useRealTimers();
});

test('does not create a missing topic', async () => {
  await consume();
  expect(client.options).toMatchObject({ groupId: 'g', allowAutoTopicCreation: false });
});

test.each(['before it starts', 'while it waits'])('stops joining if the signal aborts %s', async (when) => {
  client.joins = false;
  const end = new AbortController();
  if (when === 'before it starts') end.abort(new Error('enough'));
  const joining = consume({ signal: end.signal });
  const refused = expect(joining).rejects.toThrow('enough');
  await vi.advanceTimersByTimeAsync(60_000);
  end.abort(new Error('enough'));
  await refused;
  expect(client.disconnected).toBe(1);
});

async function consume(options: Partial<ConsumerOptions> = {}) {
  const deliveries: string[] = [];
  const positions: string[] = [];
  const changes: GroupChange[] = [];
  const consumer = await kafkajsConsumer({
    access: { bootstrapServers: ['127.0.0.1:1'] },
    topic: 't',
    groupId: 'g',
    readUncommitted: false,
    ...options,
    onDelivery: ({ partition, offset, value }) => deliveries.push(`${partition}/${offset} ${value}`),
    onPosition: (partition, offset) => positions.push(`${partition}/${offset}`),
    onGroup: (change) => changes.push(change),
  });
  /** The last offset may be that of a control batch. */
  const batch = async (partition: number, offsets: number[], lastOffset = offsets.at(-1)!) => {
    const messages = offsets.map((offset) => ({
      offset: String(offset),
      value: encodePayload(`v${offset}`),
    }));
    const eachBatch = client.run.eachBatch as (payload: EachBatchPayload) => Promise<void>;
    await eachBatch({ batch: { partition, messages, lastOffset: () => String(lastOffset) } } as never);
  };
  const emit = (name: string, payload: unknown = {}) => client.listeners.get(name)!({ payload });
  const committed = () => client.commits.flat().map(({ partition, offset }) => `${partition}/${offset}`);
  return { consumer, deliveries, positions, changes, batch, emit, committed };
}

describe('kafkajsConsumer', () => {
  test('delivers without waiting for commits, and disables autoCommit', async () => {
    client.answer = () => new Promise(() => {});
    const { deliveries, batch } = await consume();
    await batch(0, [0, 1]);
    await vi.advanceTimersByTimeAsync(1_500);
    await batch(0, [2]);
    expect(deliveries).toEqual(['0/0 v0', '0/1 v1', '0/2 v2']);
    expect(client.run.autoCommit).toBe(false);
  });

  test('commits new positions once a second, one request at a time', async () => {
    const { committed, batch } = await consume();
    await batch(0, [0, 1]);
    await batch(1, [7]);
    expect(committed()).toEqual([]);
    await vi.advanceTimersByTimeAsync(3_500);
    expect(committed()).toEqual(['0/2', '1/8']);
    let answered = () => {};
    client.answer = () =>
      new Promise((resolve) => {
        answered = resolve;
      });
    await batch(0, [2]);
    await vi.advanceTimersByTimeAsync(1_000);
    await batch(0, [3]);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(committed().slice(2)).toEqual(['0/3']);
    answered();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(committed().slice(2)).toEqual(['0/3', '0/4']);
  });

  test('moves its position past control batches and aborted records', async () => {
    const { positions, batch, emit, committed } = await consume();
    await batch(0, [0, 1], 2);
    emit('end', { partition: 1, batchSize: 0, lastOffset: '5' });
    emit('end', { partition: 2, batchSize: 3, lastOffset: '9' });
    expect(positions).toEqual(['0/3', '1/6']);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(committed()).toEqual(['0/3', '1/6']);
  });

  test('reports a failed commit with its cause, and commits again', async () => {
    const { changes, batch, committed } = await consume();
    client.answer = async () => {
      throw Object.assign(new Error('gave up'), {
        cause: Object.assign(new Error('moved'), { type: 'NOT_COORDINATOR_FOR_GROUP', code: 16 }),
      });
    };
    await batch(0, [0]);
    await vi.advanceTimersByTimeAsync(1_000);
    client.answer = async () => {};
    await vi.advanceTimersByTimeAsync(3_000);
    expect(changes.slice(1)).toEqual([{ what: 'commit-failed', error: 'NOT_COORDINATOR' }]);
    expect(committed()).toEqual(['0/1', '0/1']);
  });

  test('reports rebalances, joins and crashes', async () => {
    const { changes, emit } = await consume();
    emit('rebalancing');
    emit('crash', { error: Object.assign(new Error(), { name: 'KafkaJSConnectionClosedError' }) });
    emit('join');
    expect(changes).toEqual([
      { what: 'joined', error: null },
      { what: 'rebalancing', error: null },
      { what: 'rebalancing', error: 'CONNECTION_CLOSED' },
      { what: 'joined', error: null },
    ]);
  });

  test.each([
    { isSupervised: true, restart: false, runs: 2, hasExited: false },
    { isSupervised: true, restart: true, runs: 1, hasExited: false },
    { isSupervised: false, restart: false, runs: 1, hasExited: true },
  ])('is started again only if it is supervised and kafkajs gives up: %o', async (each) => {
    const { consumer, emit } = await consume({ isSupervised: each.isSupervised });
    emit('crash', { error: new Error('Failed to find group coordinator'), restart: each.restart });
    await vi.advanceTimersByTimeAsync(5_000);
    expect([client.runs, consumer.hasExited!()]).toEqual([each.runs, each.hasExited]);
  });

  test('is not started again after close', async () => {
    const { consumer, emit } = await consume({ isSupervised: true });
    emit('crash', { error: new Error('Failed to find group coordinator'), restart: false });
    await consumer.close();
    await vi.advanceTimersByTimeAsync(5_000);
    expect(client.runs).toBe(1);
  });

  test('never commits below a commit that was pending during a rejoin', async () => {
    const { emit, batch, committed } = await consume();
    let answered = () => {};
    client.answer = () =>
      new Promise((resolve) => {
        answered = resolve;
      });
    await batch(0, [48, 49]);
    await vi.advanceTimersByTimeAsync(1_000);
    await batch(0, [50]);
    emit('join');
    answered();
    client.answer = async () => {};
    await batch(0, [40]);
    await vi.advanceTimersByTimeAsync(2_000);
    expect(committed()).toEqual(['0/50']);
    await batch(0, [51]);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(committed()).toEqual(['0/50', '0/52']);
  });

  test('only commits new deliveries after a rejoin', async () => {
    const { emit, batch, committed } = await consume();
    await batch(0, [50]);
    emit('join');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(committed()).toEqual([]);
    await batch(0, [40]);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(committed()).toEqual(['0/41']);
  });

  test('does not commit after close', async () => {
    const { consumer, batch, committed } = await consume();
    await batch(0, [0]);
    await consumer.close();
    await vi.advanceTimersByTimeAsync(2_000);
    expect(committed()).toEqual([]);
  });
});
