/** A live test that no job runs starts to fail without anybody noticing. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import config from '../vitest.config.ts';

const root = join(import.meta.dirname, '..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const scheduled: string[] = parse(read('.github/workflows/live.yml')).jobs.test.strategy.matrix.suite;

test('the scheduled workflow uses scripts that exist', () => {
  const { scripts } = JSON.parse(read('package.json'));
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(scheduled.map((suite) => `test:${suite}`)));
});

test('every live test file runs in `npm test` or in the scheduled workflow', () => {
  const projects = config.test!.projects as { test: { name: string; include: string[] } }[];
  const patterns = projects
    .filter((project) => ['quick', ...scheduled].includes(project.test.name))
    .flatMap((project) => project.test.include);
  const files = globSync('test/live/**/*.test.ts', { cwd: root });
  expect(files.length).toBeGreaterThan(0);
  expect(globSync(patterns, { cwd: root }).sort()).toEqual(files.sort());
});
