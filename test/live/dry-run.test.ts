/**
 * With the Kafka image on the machine, a dry run knows what the real run would refuse. Nothing boots here.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { createFolder } from '../jobs/init/folder.ts';
import { execute, resultsFolder } from './program.ts';

beforeAll(async () => expect((await execute(['setup'])).status).toBe(0));

function writeBrokers(...lines: string[]): string {
  const path = join(createFolder({}), 'server.properties');
  writeFileSync(path, ['node.id=1', 'process.roles=broker', 'min.insync.replicas=2', ...lines].join('\n'));
  return path;
}

async function runBoth(args: string[]) {
  const out = resultsFolder();
  const [dry, real] = [await execute([...args, '--dry-run']), await execute([...args, '--out', out])];
  expect(dry.status, dry.stderr).toBe(real.status);
  return { dry, real, out };
}

test.each([
  ['run kill-leader --set broker:num.io.thread=3', /num\.io\.thread\b/],
  ['run kill-leader --set broker:num.io.threads=many', /num\.io\.threads\b.*many/],
  ['run kill-leader --client java --set producer:lingre.ms=5', /lingre\.ms/],
  ['sweep kill-leader --set broker:num.io.thread=4,8', /num\.io\.thread\b/],
  ['explore --set broker:num.io.thread=3', /num\.io\.thread\b/],
])('both refuse "%s" in the same words, and store nothing', async (command, setting) => {
  const { dry, real, out } = await runBoth(command.split(' '));
  expect(real).toMatchObject({ status: 64, stderr: dry.stderr });
  expect(dry.stderr).toMatch(setting);
  expect(existsSync(out)).toBe(false);
});

test("both refuse a value in the team's file", async () => {
  const { dry, real } = await runBoth([
    'run',
    'kill-leader',
    '--broker-config',
    writeBrokers('num.io.threads=0'),
  ]);
  expect(real).toMatchObject({ status: 64, stderr: dry.stderr });
  expect(dry.stderr).toContain('num.io.threads');
});

test('the dry run of an upgrade finds what blocks the rehearsal', async () => {
  const file = writeBrokers('num.io.threads=4');
  const versions = ['--from', '3.9.2', '--to', '4.4.0'];
  const { dry, real } = await runBoth([
    'upgrade',
    ...versions,
    '--broker-config',
    file,
    '--set-after',
    'broker:num.io.threads=0',
  ]);
  expect(dry.status).toBe(1);
  for (const { stdout } of [dry, real]) expect(stdout).toMatch(/4\.4\.0\W+num\.io\.threads=0/);
});
