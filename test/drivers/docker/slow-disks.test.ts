import { expect, test } from 'vitest';
import { formatRules } from '../../../src/drivers/docker/slow-disks.ts';

test('writes a rule for each operation, and an end that shows that the file is complete', () => {
  const rules = formatRules([
    { delayMs: 200, operations: ['writes', 'flushes'], folder: '.' },
    { delayMs: 'stall', operations: ['flushes'], folder: 'log-2' },
  ]);
  expect(rules).toBe('200 writes .\n200 flushes .\nstall flushes log-2\nend\n');
  expect(formatRules([])).toBe('end\n');
});
