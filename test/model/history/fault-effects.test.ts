import { expect, test } from 'vitest';
import { faults } from '../../../src/faults/index.ts';
import { faultsByEffect } from '../../../src/model/history/fault-effects.ts';

test('every fault with an effect exists', () => {
  const kinds = new Set(faults.map(({ kind }) => kind));
  expect(new Set(Object.values(faultsByEffect).flat()).difference(kinds)).toEqual(new Set());
});
