import { expect, test } from 'vitest';
import { shortenList } from '../../../src/base/text/words.ts';

test('a long list has its first names and the number of the others', () => {
  expect(shortenList('a, b, c, d, e')).toBe('a, b, c, d, e');
  expect(shortenList('a, b, c, d, e, f, g')).toBe('a, b, c, d, e and 2 more');
});
