import { expect, test, vi } from 'vitest';
import { memoize } from '../../src/base/memoize.ts';

test('computes the result for each text once, also if it is undefined', () => {
  const compute = vi.fn((text: string) => text[1]);
  expect(['ab', 'a', 'ab', 'a'].map(memoize(compute))).toEqual(['b', undefined, 'b', undefined]);
  expect(compute).toHaveBeenCalledTimes(2);
});

test.each([
  ['a long text', ['x'.repeat(501)]],
  ['too many texts', Array.from({ length: 10_001 }, (_, i) => `${i}`)],
])('does not keep %s in memory', (_, texts) => {
  let calls = 0;
  const count = memoize(() => ++calls);
  for (const text of texts) count(text);
  expect(count(texts[0]!)).toBe(texts.length + 1);
});
