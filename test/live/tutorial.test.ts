/** Follows steps 1 and 2 of docs/tutorials/service.md. */
import { spawn } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { read, root } from '../docs/pages.ts';
import { createFolder, readFolder } from '../jobs/init/folder.ts';
import { userDockerHost } from './engine.ts';
import { follow } from './follow.ts';
import { resultsFolder } from './program.ts';

function runExperiment(cwd: string) {
  const args = [join(root, 'src/cli.ts'), 'run', 'service-dies-before-output', '--out', resultsFolder()];
  return follow(spawn(process.execPath, args, { cwd, env: { ...process.env, DOCKER_HOST: userDockerHost } }))
    .ended;
}

test("the example loses orders, and passes with the tutorial's change", async () => {
  const folder = createFolder(readFolder(join(root, 'docs/examples/tutorial')));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  expect(await runExperiment(folder)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('1. Wait for each send before its offset is committed'),
  });

  const [, before, after] = /```diff\n-(.*)\n\+(.*)\n/.exec(read('docs/tutorials/service.md'))!;
  const service = join(folder, 'invoices.mjs');
  writeFileSync(service, readFileSync(service, 'utf8').replace(before!, after!));
  expect(await runExperiment(folder)).toMatchObject({ status: 0 });
});
