import { expect, test } from 'vitest';
import { matchPatterns } from '../../../src/base/text/patterns.ts';

test('only the asterisk has a meaning, and a pattern matches whole names', () => {
  const matches = matchPatterns(['ci-*', 'retention.ms', 'a(b']);
  expect(['ci-4711', 'ci-', 'retention.ms', 'a(b'].every(matches)).toBe(true);
  expect(['my-ci-1', 'retention-ms', 'retention.ms2', ''].some(matches)).toBe(false);
  expect(matchPatterns([])('')).toBe(false);
});
