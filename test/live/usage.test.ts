/** Wrong usage that only a Kafka image or the process itself can show. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createFolder } from '../jobs/init/folder.ts';
import { listResources } from './engine.ts';
import { execute, resultsFolder, start } from './program.ts';

test('refuses an upgrade with a value that the old version rejects, and leaves no container', async () => {
  const file = join(createFolder({ 'server.properties': 'num.io.threads=0\n' }), 'server.properties');
  const { status, stdout, stderr } = await execute([
    ...['upgrade', '--from', '3.9.2', '--to', '4.4.0', '--broker-config', file, '--out', resultsFolder()],
  ]);
  expect(stderr).toMatch(/3\.9\.2.*num\.io\.threads=0/s);
  expect(status, stderr).toBe(64);
  expect(stdout).toBe('');
  expect(await listResources()).toEqual([]);
});

test('writes long output completely, and a closed pipe is no error', async () => {
  const args = ['run', '--suite', 'extended', '--dry-run', '--verbose', '--seed', '1'];
  const { status, stdout } = await execute(args);
  expect(status).toBe(0);
  // That is more than a pipe holds at once, and the last lines name the seed.
  expect(stdout.slice(100_000)).toMatch(/--seed\s+1\b.*\n$/s);

  const program = start(args);
  program.process.stdout!.destroy();
  const gone = await program.ended;
  expect(gone.status).toBe(0);
  expect(gone.stderr).toBe('');
});

test('says what to do without a Docker engine, with exit status 2', async () => {
  const { status, stderr } = await execute(['run', 'none', '--out', resultsFolder()], {
    DOCKER_HOST: 'tcp://127.0.0.1:1',
  });
  expect(status).toBe(2);
  expect(stderr).toMatch(/DOCKER_HOST/);
  expect(stderr).not.toMatch(/^\s+at /m);
});
