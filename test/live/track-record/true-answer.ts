import { expect } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { toProject } from '../../corpus/case.ts';
import { cases } from '../../corpus/cases/index.ts';
import { compareRun } from '../../corpus/compare.ts';
import { getProjectFolder } from '../libraries/project.ts';
import { runProject } from '../libraries/run-project.ts';

export async function expectTrueAnswer(name: string): Promise<Run> {
  const truth = cases[name]!;
  const [result] = (await runProject(name, toProject(truth))).results;
  expect(compareRun(truth, result!, getProjectFolder(name)), truth.truth).toEqual([]);
  return result!.run!;
}
