import { expect, test } from 'vitest';
import { faults } from '../../../src/faults/index.ts';
import { faultTraits } from '../../../src/model/history/fault-effects.ts';

test('every fault with a verb and effects exists', () => {
  const kinds = new Set(faults.map(({ kind }) => kind));
  expect(new Set(Object.keys(faultTraits)).difference(kinds)).toEqual(new Set());
});
