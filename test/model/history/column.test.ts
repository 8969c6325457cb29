import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createColumn } from '../../../src/model/history/column.ts';

test('a column gives back each value, however far it is from its neighbours', async () => {
  const near = (base: number) => fc.integer({ min: -300, max: 70_000 }).map((distance) => base + distance);
  const value = fc.oneof(fc.nat(3), near(0), near(8.64e13), fc.double({ noNaN: true, min: 1e-9, max: 1e15 }));
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.integer({ min: 4_090, max: 4_100 }), value)), (writes) => {
      const column = createColumn();
      for (const [row, written] of writes) column.set(row, written);
      for (const [row, written] of new Map(writes)) expect(column.get(row)).toBe(written);
      expect(column.get(4_000)).toBe(0);
    }),
  );
});

test('a column is 0 where nothing was written, and keeps values in distant rows', () => {
  const numbers = createColumn();
  numbers.set(1_000_000, 1.5);
  expect([1_000_000, 999_999, 99_000_000].map(numbers.get)).toEqual([1.5, 0, 0]);
});

test.each([900, 899, 1_156, 70_000, 2 ** 33, 0.5, -1, 0])('a column keeps %d beside 1,000', (value) => {
  const column = createColumn();
  column.set(0, 1_000);
  column.set(1, value);
  expect([0, 1, 2].map(column.get)).toEqual([1_000, value, 0]);
});
