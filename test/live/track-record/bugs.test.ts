import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { getProjectFolder, runProject } from '../libraries/run-project.ts';
import { toProject } from './bug.ts';
import { bugs } from './bugs/index.ts';

describe.for(bugs.filter(({ miss }) => miss === undefined))('$id', (bug) => {
  test('fails with a true cause', { retry: bug.race === undefined ? 0 : 7 }, async () => {
    const { outcome, run } = (await runProject(bug.id, toProject(bug, false))).results[0]!;
    expect(outcome).toBe('failed');
    expect(run?.service?.causes.map(({ kind }) => kind)).toContainEqual(expect.toBeOneOf(bug.causes));
    const logs = globSync(join(getProjectFolder(bug.id), '**/service-*.log'));
    if (bug.log) expect(logs.map((path) => readFileSync(path, 'utf8')).join()).toMatch(bug.log);
  });

  test('passes with the fix', async () => {
    const { results } = await runProject(`${bug.id}-fixed`, toProject(bug, true));
    expect(results[0]!.outcome).toBe('passed');
  });
});
