import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createRecordFormat, toLineRecord } from '../../../src/features/service/run/records.ts';
import {
  countInCount,
  countInLastValue,
  countInSum,
  type KeyInput,
} from '../../../src/features/service/run/results/count-copies.ts';
import { findKey, joinPairs, readTotal } from '../../../src/features/service/run/results/read-total.ts';
import { partitionOfKey } from '../../../src/kafka/requests/keyed-producer.ts';

const seeded = { seed: 1, numRuns: 500 };
const add = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);
const copiesOfKey = fc.array(fc.nat(99), { minLength: 1, maxLength: 4 });
const toInput = (number: number, more: Partial<KeyInput> = {}): KeyInput => ({
  ...{ number, source: 'in-0', outcome: 'ok', offset: number, settledBefore: number + 1 },
  ...more,
});
const createFormat = (recordKey?: string, partitions = 1) =>
  createRecordFormat(
    { record: '{amount}', results: 'sum-per-key', recordKey },
    ['in'],
    partitions,
    '4711000',
  );

test('a sum tells how often each input was added', async () => {
  await fc.assert(
    fc.property(copiesOfKey, (copies) => {
      const sum = add(copies.map((each, position) => each * 100 ** position));
      expect(countInSum(copies.length, sum)).toEqual(copies);
    }),
    seeded,
  );
});

test('a count never shows more losses or duplicates than there are, and shows all if they do not cancel out', async () => {
  const fates = fc.array(fc.record({ copies: fc.nat(3), isAcknowledged: fc.boolean() }), {
    minLength: 1,
    maxLength: 4,
  });
  await fc.assert(
    fc.property(fates, (all) => {
      const inputs = all.map(({ isAcknowledged }, number) =>
        toInput(number, { outcome: isAcknowledged ? 'ok' : 'unknown' }),
      );
      const real = all.map(({ copies }) => copies);
      const shown = countInCount(
        inputs,
        add(real),
        real.map(() => 0),
      );
      const countLost = (copies: number[]): number =>
        copies.filter((each, index) => each === 0 && all[index]!.isAcknowledged).length;
      const countRepeated = (copies: number[]): number => add(copies.map((each) => Math.max(0, each - 1)));
      expect(add(shown)).toBe(add(real));
      expect(countLost(shown)).toBeLessThanOrEqual(countLost(real));
      expect(countRepeated(shown)).toBeLessThanOrEqual(countRepeated(real));
      if (all.every(({ copies, isAcknowledged }) => isAcknowledged && copies < 2))
        expect(countLost(shown)).toBe(countLost(real));
      if (!real.includes(0)) expect(countRepeated(shown)).toBe(countRepeated(real));
    }),
    seeded,
  );
});

test('an earlier duplicate does not pass for a later input', () => {
  expect(
    countInCount(
      [0, 1, 2].map((number) => toInput(number)),
      4,
      [2, 2, 0],
    ),
  ).toEqual([2, 2, 0]);
});

test.each<[string, Partial<KeyInput>, Partial<KeyInput>, number]>([
  ['is stale', {}, {}, 0],
  ['is right if it was written later', { offset: 5 }, {}, 1],
  ['can be right without an acknowledgement', { outcome: 'unknown', offset: undefined }, {}, 1],
  ['can be right in another partition', { source: 'in-1' }, {}, 1],
  ['is stale if its request was answered first', { offset: undefined }, { offset: undefined }, 0],
  [
    'can be right if the requests overlapped',
    { offset: undefined, settledBefore: 2 },
    { offset: undefined },
    1,
  ],
])('the value of the earlier input %s', (_, ofEarlier, ofLater, copies) => {
  const inputs = [toInput(0, ofEarlier), toInput(1, ofLater)];
  expect(countInLastValue(inputs, inputs[0]!)).toEqual([1, copies]);
});

test.each(['{key}', 'user-{key}', '{key:uuid}', '{key:long}', '{key:int}'])(
  'keys such as %s go to the partitions in turn, retire, and are found again',
  (recordKey) => {
    const format = createFormat(recordKey, 3);
    const records = Array.from({ length: 600 }, (_, number) => format.create(number, true));
    for (const [number, record] of records.entries()) {
      expect(partitionOfKey(record.key, 3)).toBe((number >> 1) % 3);
      expect(findKey(record, format.keys!)!.inputs).toContain(number);
    }
    for (const own of Map.groupBy(records, ({ key }) => key.toString('hex')).values())
      expect(own.map(({ value }) => Number(value))).toEqual([1, 100, 10_000, 1_000_000].slice(0, own.length));
  },
);

test('some keys get their inputs in a row, and others over many rounds', () => {
  const format = createFormat();
  for (let number = 0; number < 600; number++) format.create(number, true);
  const inputsOf = (number: number): number[] => format.keys!.findByInput(number)!.inputs;
  expect(inputsOf(0)).toEqual([0, 1, 16]);
  expect(inputsOf(9)).toEqual([9, 57, 105, 153]);
});

describe('the total of a key', () => {
  const format = createFormat();
  const key = String(format.create(0).key);
  const uuid = format.fill('{key:uuid}', 0);

  test.each([
    `${key}|101`,
    ` ${key} | 101.00`,
    `101\t${key}`,
    `"${key}","101"`,
    `${key}:101`,
    `balance:${key} 101`,
    `${uuid}|101|2026-01-02 10:20:30.5+00:00`,
    `${uuid.replaceAll('-', '').toUpperCase()},1.01e2`,
    `{"account":${key},"value":101,"last":"471100000000001"}`,
    `{"account":"user-${key}","orders":2,"totalAmount": "101.00"}`,
    joinPairs(`${key}\r\n101`),
  ])('is found in %s', (line) => {
    expect(findKey(toLineRecord(line), format.keys!)?.name).toBe(key);
    expect(readTotal(toLineRecord(line), key, /total/i)).toBe(101);
  });

  test.each(['00000065', '0000000000000065', '4059400000000000'])('is found in the bytes %s', (hex) => {
    expect(readTotal({ ...toLineRecord(''), value: Buffer.from(hex, 'hex') }, key, /total/)).toBe(101);
  });

  test('is not guessed among several numbers', () => {
    expect(readTotal(toLineRecord(`7|${key}|101`), key, /total/)).toBeUndefined();
  });

  test('is ignored for a key of others', () => {
    expect(findKey(toLineRecord('123456789|101'), format.keys!)).toBeUndefined();
  });
});
