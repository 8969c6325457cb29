import { expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { loadExperiments } from '../../../src/session/options/arguments.ts';
import '../../with-extensions.ts';

test('a mistyped experiment gets suggestions instead of a list of all', async () => {
  const typo = loadExperiments(['kill-leader', 'kill-leadr']);
  await expect(typo).rejects.toThrow(UsageError);
  await expect(typo).rejects.toThrow(/^there is no experiment "kill-leadr"; did you mean kill-leader/);
});

test('loads an experiment once, however often it is named', async () => {
  expect(await loadExperiments(['kill-leader', 'kill-leader'])).toHaveLength(1);
});
