/**
 * The recorded histories prove how a bug is judged. This proves what they cannot: that each experiment still
 * provokes a bug, and that a real run does not blame a correct service.
 */
import { expect, test } from 'vitest';
import { toProject } from '../../corpus/case.ts';
import { cases } from '../../corpus/cases/index.ts';
import { compareRun } from '../../corpus/compare.ts';
import { listRecorded } from '../../corpus/histories.ts';
import { getProjectFolder } from '../libraries/project.ts';
import { runProject } from '../libraries/run-project.ts';

// A race passes some runs, so a single run proves neither the bug nor its fix.
const repeatable = Object.keys(cases).filter((name) => {
  const { miss, race } = cases[name.replace(/-fixed$/, '')]!;
  return miss === undefined && race === undefined;
});
const recorded = listRecorded();
const recordedBugs = repeatable.filter((name) => cases[name]!.broken?.length && recorded.includes(name));
const byExperiment = Map.groupBy(recordedBugs, (name) => cases[name]!.experiment);
const selected = [
  ...Array.from(byExperiment.values(), ([first]) => first!),
  ...repeatable.filter((name) => !recordedBugs.includes(name)),
];

test.for(selected)('%s gets its true answer', async (name) => {
  const truth = cases[name]!;
  const { results } = await runProject(name, toProject(truth));
  expect(compareRun(truth, results[0]!, getProjectFolder(name)), truth.truth).toEqual([]);
});
