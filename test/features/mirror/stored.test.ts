import { expect, test } from 'vitest';
import { listCauses, spellChanges } from '../../../src/features/mirror/explain.ts';
import { readFolder } from '../../findings/stored-runs.ts';

const listAdvice = (folder: string) =>
  readFolder(`regions/${folder}`).flatMap(({ run }) => spellChanges(run!.mirror!, listCauses(run!.mirror!)));

test('the stored runs with the advice have the settings that are advised today, and get no further advice', () => {
  const followed = readFolder('regions/advice')[0]!.set!.filter((each) => each.startsWith('mirror:'));
  expect(new Set(listAdvice('defaults'))).toEqual(new Set(followed.map((each) => `--set ${each}`)));
  expect(listAdvice('advice')).toEqual([]);
});
