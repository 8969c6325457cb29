import { expect, test } from 'vitest';
import { cases } from './cases.ts';
import { runProject } from './run-project.ts';

test.for(Object.entries(cases))('%s fails with its true cause', async ([name, each]) => {
  const { outcome, run } = (await runProject(name, each)).results[0]!;
  expect.soft(outcome).toBe('failed');
  expect.soft(run?.service).toMatchObject(each.measured ?? {});
  const causes = each.causes.map((cause) => expect.objectContaining(cause));
  expect(run?.service?.causes).toContainEqual(expect.toBeOneOf(causes));
});
