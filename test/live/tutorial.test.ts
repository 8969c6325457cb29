/** Follows steps 1 and 2 of docs/tutorials/service.md. */
import { spawn } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { read, root } from '../docs/pages.ts';
import { createFolder, readFolder } from '../jobs/init/folder.ts';
import { userDockerHost } from './engine.ts';
import { follow } from './follow.ts';
import { resultsFolder } from './program.ts';

async function runExperiment(cwd: string) {
  const out = resultsFolder();
  const args = [join(root, 'src/cli.ts'), 'run', 'service-dies-before-output', '--out', out];
  const env = { ...process.env, DOCKER_HOST: userDockerHost };
  const { status, stdout, stderr } = await follow(spawn(process.execPath, args, { cwd, env })).ended;
  return { status, output: stderr + stdout, readService: () => readResults(out).results[0]!.run!.service! };
}

test("the example loses orders, and passes with the tutorial's change", async () => {
  const folder = createFolder(readFolder(join(root, 'docs/examples/tutorial')));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const flawed = await runExperiment(folder);
  expect(flawed.status, flawed.output).toBe(1);
  expect(flawed.readService().causes).toContainEqual(expect.objectContaining({ kind: 'early-commit' }));

  const [, before, after] = /```diff\n-(.*)\n\+(.*)\n/.exec(read('docs/tutorials/service.md'))!;
  const service = join(folder, 'invoices.mjs');
  writeFileSync(service, readFileSync(service, 'utf8').replace(before!, after!));
  const fixed = await runExperiment(folder);
  expect(fixed.status, fixed.output).toBe(0);
});
