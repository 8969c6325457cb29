import { expect, test } from 'vitest';
import { toProject } from '../../corpus/case.ts';
import { cases } from '../../corpus/cases/index.ts';
import { compareRun } from '../../corpus/compare.ts';
import { getProjectFolder } from '../libraries/project.ts';
import { runProject } from '../libraries/run-project.ts';

for (const [name, each] of Object.entries(cases).filter(([, { miss }]) => miss === undefined))
  test(`${name} gets its true answer`, { retry: each.race === undefined ? 0 : 7 }, async () => {
    const { results } = await runProject(name, toProject(each));
    expect(compareRun(each, results[0]!, getProjectFolder(name)), each.truth).toEqual([]);
  });
