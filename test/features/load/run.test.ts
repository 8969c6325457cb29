import { ResponseError } from '@platformatic/kafka';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { explainLackOfSpace } from '../../../src/features/load/run/disk-space.ts';
import type { SendToLeader } from '../../../src/features/load/run/leader-client.ts';
import { requireSpace } from '../../../src/features/load/run/load.ts';
import { describeBrokers } from '../../../src/features/load/run/observe.ts';
import { createPace, listWaits } from '../../../src/features/load/run/pace.ts';
import { LoadProducer } from '../../../src/features/load/run/producer.ts';
import { spreadReplicas } from '../../../src/features/load/run/topic.ts';
import { judgeWarmUp } from '../../../src/features/load/run/warm-up.ts';
import { sendRequest } from '../../../src/kafka/requests/apis.ts';
import { createBatchEncoder } from '../../../src/kafka/requests/raw-produce.ts';
import { findNextOffset, readBatches } from '../../../src/kafka/requests/record-batches.ts';
import { calm, shape } from './load-history.ts';

vi.mock('../../../src/kafka/requests/apis.ts', () => ({ sendRequest: vi.fn() }));

describe('the pace', () => {
  test('makes every record due exactly once, at any rate', async () => {
    const rates = fc.double({ min: 0.01, max: 20_000, noNaN: true });
    await fc.assert(
      fc.property(rates, fc.double({ min: 0, max: 1e7, noNaN: true }), (perSecond, startMs) => {
        const pace = createPace(startMs, perSecond, 100);
        const due = pace.countDue(startMs + 59_950);
        expect(Math.abs(due - perSecond * 60)).toBeLessThanOrEqual(1);
        const waits = listWaits(pace, 0, due, startMs + 59_950);
        expect(waits.reduce((sum, [, records]) => sum + records, 0)).toBe(due);
        expect(waits.every(([ms]) => ms > 0)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });

  test('counts the whole wait of records that could not be sent', () => {
    expect(listWaits(createPace(0, 100, 100), 5, 25, 9_000)).toEqual([
      [9_000, 5],
      [8_900, 10],
      [8_800, 5],
    ]);
  });
});

test.each([10, 1_000, 900_000])(
  "a batch of values with %i bytes is intact, and within Kafka's limit",
  (bytes) => {
    const { encode, maxRecords } = createBatchEncoder(bytes);
    for (const count of [1, maxRecords]) {
      const batch = encode(count);
      const [parsed] = readBatches(batch, Infinity).batches;
      expect(parsed!.isDamaged).toBe(false);
      expect(parsed!.records.filter(({ value }) => value.length === bytes)).toHaveLength(count);
      expect(batch.length).toBeLessThan(1_048_588);
      expect(findNextOffset(Buffer.concat([batch, batch.subarray(0, -1)]))).toBe(count);
    }
  },
);

describe('a producer', () => {
  const fill = async (records: number, answer: (batch: Buffer) => bigint) => {
    vi.mocked(sendRequest).mockImplementation(async (...args: unknown[]) => {
      return { responses: [{ partitionResponses: [{ baseOffset: answer(args[4] as Buffer) }] }] } as never;
    });
    const send: SendToLeader = (request) => request(null!, {} as never).catch(() => send(request));
    const counts = { records: 0, lostRecords: 0, latencies: [] };
    await new LoadProducer(send, { maxRecords: 10, encode: (count) => Buffer.alloc(count) }, counts).fill(
      records,
    );
    return counts;
  };

  test('counts records as lost if their offsets are assigned again, but not after a duplicate', async () => {
    const offsets = [0n, 20n, 23n];
    expect(await fill(30, () => offsets.shift()!)).toMatchObject({ records: 30, lostRecords: 7 });
  });

  test('splits a batch that is too large for the topic', async () => {
    const sizes: number[] = [];
    await fill(7, ({ length }) => {
      sizes.push(length);
      if (length > 3) throw new ResponseError(0, 7, { '/': [10, null] }, undefined);
      return 100n * BigInt(sizes.length);
    });
    expect(sizes).toEqual([7, 4, 2, 2, 2, 1]);
  });
});

test('the partitions of a dead broker go to all others', () => {
  expect(spreadReplicas([1, 2, 3], 6, 3).map((replicas) => replicas.join(''))).toEqual([
    '123',
    '231',
    '312',
    '132',
    '213',
    '321',
  ]);
  expect(spreadReplicas([7], 2, 1)).toEqual([[7], [7]]);
});

test.each(['abcabc', 'aabbcc', 'abcabcabc', 'abab'])(
  'replicas are spread evenly over the zones %s',
  (layout) => {
    const zones = new Map([...layout].entries());
    const brokers = [...zones.keys()];
    const partitions = spreadReplicas(brokers, 4 * brokers.length, 3, zones);
    for (const replicas of partitions) {
      expect(new Set(replicas).size).toBe(3);
      expect(new Set(replicas.map((id) => zones.get(id)))).toEqual(new Set(layout));
    }
    for (const id of brokers) {
      expect(partitions.filter(([leader]) => leader === id)).toHaveLength(4);
      expect(partitions.filter((replicas) => replicas.includes(id))).toHaveLength(12);
    }
  },
);

test('a broker misses the bytes of the replicas that are not in the ISR', () => {
  const state = { leader: 1, leaderEpoch: 0, replicas: [1, 2, 3] };
  const partitions = [
    { ...state, partition: 0, isr: [1] },
    { ...state, partition: 1, isr: [1, 2] },
  ];
  const has = (...sizes: number[]) => ({ sizes: new Map(sizes.entries()), disks: [] });
  expect(
    describeBrokers(
      partitions,
      new Map([
        [1, has(100, 100)],
        [2, has(30, 99)],
      ]),
    ),
  ).toEqual([
    { id: 1, isOnline: true, outOfSync: 0, bytes: 200, missingBytes: 0 },
    { id: 2, isOnline: true, outOfSync: 1, bytes: 129, missingBytes: 70 },
    { id: 3, isOnline: false, outOfSync: 2, bytes: null, missingBytes: null },
  ]);
});

test('brokers that seem to share a disk need the space together', () => {
  const disks = (...free: number[]) =>
    free.map((freeBytes, broker) => ({ broker, share: 1, sizeBytes: 20e9, freeBytes }));
  expect(explainLackOfSpace(disks(10e9, 11e9, 12e9), 3e9, false)).toBeUndefined();
  expect(explainLackOfSpace(disks(10e9, 10e9, 10e9), 3e9, false)).toMatch(
    /^the disk of brokers 0, 1, 2 has 10 GB free, but the load needs 9 GB/,
  );
  expect(explainLackOfSpace(disks(10e9, 4e9), 3e9, false)).toMatch(/^the disk of broker 1 /);
});

describe('the warm-up', () => {
  const repeat = (times: number, changes: object) =>
    Array.from({ length: times }, () => ({ ...calm, ...changes }));
  const slow = { writtenBytes: 3e6, waitMs: 5_000 };

  test('lets new brokers be slow at first', () => {
    expect(judgeWarmUp(repeat(10, slow), shape)).toBeUndefined();
    expect(judgeWarmUp([...repeat(10, slow), ...repeat(4, {})], shape)).toBe(true);
  });

  test('does not accept a rate that is slowly falling behind', () => {
    expect(judgeWarmUp(repeat(5, { writtenBytes: 4.3e6, waitMs: 600 }), shape)).toBeUndefined();
  });

  test('names consumers that cannot keep up', () => {
    expect(judgeWarmUp(repeat(45, { lagBytes: 50e6 }), shape)).toMatch(
      /^the consumers could not read 5 MB\/s before/,
    );
  });

  test.each([
    [{ machineBusy: 1 }, {}, /^the test machine was the limit.* at 3 MB\/s, .* Use --load 1.5MB\/s or less/],
    [{}, {}, /only 3 MB\/s of the requested 5 MB\/s .* a higher --capacity/],
    [{}, { capacity: null }, /the limit is in the cluster/],
    [{ writtenBytes: 0, errors: { MESSAGE_TOO_LARGE: 9 } }, {}, /does not accept .*MESSAGE_TOO_LARGE/],
  ])('names the limit: %o %o', (sample, changes, sentence) => {
    expect(judgeWarmUp(repeat(15, { ...slow, ...sample }), { ...shape, ...changes })).toMatch(sentence);
  });
});

test('an existing cluster gets no load if its free disk space is unknown', async () => {
  const admin = { topicState: async () => ({ brokers: [], partitions: [] }) };
  const context = { cluster: { journal: {} }, admin, emit() {} };
  await expect(requireSpace(context as never, 'load', { shape, expectedMs: 1 } as never)).rejects.toThrow(
    /^the load could fill the disks/,
  );
});
