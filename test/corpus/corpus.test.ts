import { statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { serviceLibraries } from '../../src/model/cluster/libraries/index.ts';
import { withRemedies, withTriggers } from '../live/libraries/selection.ts';
import { liveBugs, liveCorrectCases } from '../live/track-record/selection.ts';
import { cases } from './cases/index.ts';
import { compareService } from './compare.ts';
import { getHistoryPath, judgeHistory, listRecorded } from './histories.ts';

test.for(listRecorded())('the history of %s gets its true answer', async (name) => {
  const truth = cases[name] ?? expect.unreachable('this history has no case; add one, or remove the history');
  expect(compareService(truth, await judgeHistory(name)), truth.truth).toEqual([]);
});

test('each bug has a history or runs live, unless it is a race or a known miss', () => {
  const proved = [...listRecorded(), ...liveBugs];
  const bugs = Object.entries(cases).flatMap(([name, { broken, missesObjective, race, miss }]) =>
    (broken?.length || missesObjective) && !race && !miss ? name : [],
  );
  expect(bugs.filter((name) => !proved.includes(name))).toEqual([]);
});

test('each fix has a history or runs live, unless its bug is a race or a known miss', () => {
  const proved = [...listRecorded(), ...liveCorrectCases.map(([name]) => name)];
  const fixes = Object.entries(cases).flatMap(([name, { race, miss }]) =>
    `${name}-fixed` in cases && !race && !miss ? `${name}-fixed` : [],
  );
  expect(fixes.filter((name) => !proved.includes(name))).toEqual([]);
});

test('each library has a live run', () => {
  const live = [
    ...[...liveBugs, ...liveCorrectCases.map(([name]) => name)].map((name) => cases[name]!.library),
    ...withRemedies.map(([library]) => library),
    ...withTriggers,
  ];
  expect(new Set(live)).toEqual(new Set(serviceLibraries));
});

test('the histories have at most 8 MB', () => {
  const bytes = listRecorded().reduce((sum, name) => sum + statSync(getHistoryPath(name)).size, 0);
  expect(bytes).toBeLessThanOrEqual(8_000_000);
});
