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

test.each([
  ['3.4.0', true],
  ['3.4.1', false],
])('in the stored failovers with MirrorMaker %s, KAFKA-12468 makes groups skip: %s', (version, hasBug) => {
  const mirrors = readFolder(`regions/${version}`).map(({ run }) => run!.mirror!);
  expect(mirrors).toHaveLength(3);
  for (const mirror of mirrors) {
    expect(mirror.failover!.skipped! > 0).toBe(hasBug);
    expect(listCauses(mirror).some(({ id }) => id === 'offsets-beyond-end')).toBe(hasBug);
  }
});
