/** Dry runs of projects that differ from the example shop, with the real Compose. */

import { execFileSync } from 'node:child_process';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createFolder } from '../../jobs/init/folder.ts';
import { copyShop, expectExit } from './shop.ts';

test('only the profiles of .env start', async () => {
  const extras = 'mailer: { image: a, profiles: [mail] }\n  debugger: { image: a, profiles: [debug] }';
  const shop = await copyShop(
    ['compose.yaml', 'services:', `$&\n  ${extras}`],
    ['.env', '', 'COMPOSE_PROFILES=mail'],
  );
  const plan = await expectExit(shop.chaos('run', 'service-crashes', '--dry-run'), 0);
  expect(plan.match(/mailer|debugger/g)).toEqual(['mailer']);
});

test('a dry run refuses a project whose copy Compose would reject', async () => {
  const backup = 'backup: { image: a, pid: "service:kafka" }';
  const shop = await copyShop(['compose.yaml', 'services:', `$&\n  ${backup}`]);
  const running = shop.chaos('run', 'service-crashes', '--dry-run');
  await expectExit(running, 64);
  // Compose names the service that it rejects.
  expect((await running.ended).stderr).toContain('backup');
});

test('SIGTERM ends a dry run while Compose is still reading the project', async () => {
  // Compose waits for ever for the end of this file.
  const pipe = join(createFolder(), 'endless.env');
  execFileSync('mkfifo', [pipe]);
  const shop = await copyShop(['compose.yaml', 'command: python3 worker.py', `$&\n    env_file: ${pipe}`]);
  const running = shop.chaos('run', 'service-crashes', '--dry-run');
  await using writer = await open(pipe, 'w');
  running.process.kill('SIGTERM');
  await expectExit(running, 2);
  expect((await running.ended).stderr).toContain('SIGTERM');
  await expect(writer.write('Compose has ended, too')).rejects.toThrow('EPIPE');
});
