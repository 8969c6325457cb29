import { statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cases } from './cases/index.ts';
import { compareService } from './compare.ts';
import { getHistoryPath, judgeHistory, listRecorded } from './histories.ts';

test.for(listRecorded())('the history of %s gets its true answer', async (name) => {
  const truth = cases[name] ?? expect.unreachable('this history has no case; add one, or remove the history');
  expect(compareService(truth, await judgeHistory(name)), truth.truth).toEqual([]);
});

test('the histories have at most 8 MB', () => {
  const bytes = listRecorded().reduce((sum, name) => sum + statSync(getHistoryPath(name)).size, 0);
  expect(bytes).toBeLessThanOrEqual(8_000_000);
});
