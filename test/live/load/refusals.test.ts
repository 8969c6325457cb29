/** A load that is not possible, or that is interrupted, ends with one sentence and leaves nothing behind. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listResources } from '../engine.ts';
import { moments } from '../moments.ts';
import { execute, resultsFolder, start } from '../program.ts';

const startRun = (...options: string[]) =>
  start(['run', 'kill-leader', '--mode', 'kraft-combined', '--out', resultsFolder(), ...options]);

/** @returns the output as one line */
async function expectRefusal(...options: string[]): Promise<string> {
  const { status, stdout, stderr } = await startRun(...options).ended;
  console.log(stdout);
  expect(status, stderr).toBe(2);
  expect(await listResources()).toEqual([]);
  return stdout.replaceAll(/\s+/g, ' ');
}

test('a rate that the machine cannot hold', async () => {
  // The brokers check every record, so tiny ones saturate any machine without needing much disk space.
  const options = ['--load', '100MB/s', '--record-size', '10B', '--set', 'topic:compression.type=gzip'];
  const output = await expectRefusal(...options);
  // Only if the machine is the limit does the output name a lower rate.
  const rates = Array.from(output.matchAll(/--load ([\d.]+)MB\/s/g), ([, rate]) => Number(rate));
  expect(Math.min(...rates)).toBeLessThan(100);
});

test('a disk that is too small for three replicas', async () => {
  expect(await expectRefusal('--load', '1MB/s', '--data', '10TB')).toContain('30 TB');
});

test.each(['SIGINT', 'SIGKILL'] as const)('%s', async (signal) => {
  const program = startRun('--load', '10MB/s');
  await program.says(moments.probing);
  const { pid } = program.process;
  const readCommand = (child: string) => {
    try {
      return readFileSync(`/proc/${child}/cmdline`, 'utf8');
    } catch {
      return '';
    }
  };
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ');
  const generator = children.find((child) => readCommand(child).includes('load/run/program'))!;
  expect(generator).toBeDefined();
  program.process.kill(signal);
  const { status, stderr } = await program.ended;
  console.log(stderr);
  expect(status).toBe(signal === 'SIGINT' ? 2 : null);
  await expect.poll(() => readCommand(generator), { timeout: 10_000 }).toBe('');
  if (signal === 'SIGKILL') await execute(['clean']);
  expect(await listResources()).toEqual([]);
});
