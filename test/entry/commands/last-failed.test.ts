import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { execute } from './execute.ts';

// In a clone, the results are in the folder of the package.
vi.mock('../../../src/base/installation.ts', async (load) => ({
  ...(await load<object>()),
  resultsFolder: 'results',
}));

const args = ['run', '--last-failed', '--dry-run'];

test('repeats only what was red in the newest results', async () => {
  enterProject({ 'kafka-chaos.yaml': 'max-outage: 15s' });
  expect(await execute(args)).toMatchObject({ status: 64, stderr: expect.stringContaining('no results') });
  cpSync(join(import.meta.dirname, '../../../results/reference/essentials'), 'results/night', {
    recursive: true,
  });
  const { stdout, stderr } = await execute(args);
  expect(stdout).toContain('broker-hangs');
  expect(stdout).not.toContain('broker-crashes');
  // Without a service, the suite skips both. Only the first was red, so the user expects it to run.
  expect(stderr).toMatch(/skipped .*service-dies-before-output.*because/);
  expect(stderr).not.toContain('service-is-deployed');
});

test("does not repeat a run of the user's service without that service", async () => {
  enterProject({});
  const root = join(import.meta.dirname, '../../..');
  cpSync(join(root, 'results/reference/tutorial'), 'results/first', { recursive: true });
  expect(await execute(args)).toMatchObject({ status: 64, stderr: expect.stringContaining('--config') });
  const config = join(root, 'docs/examples/tutorial/kafka-chaos.yaml');
  expect((await execute([...args, '--config', config])).stdout).toContain('node invoices.mjs');
});

const redNight = join(import.meta.dirname, '../../../results/reference/essentials');

test('--last-failed-in reads only that folder, and repeats its random choices', async () => {
  enterProject({ 'kafka-chaos.yaml': 'max-outage: 15s' });
  cpSync(redNight, 'results/night', { recursive: true });
  const repeat = (folder: string) => execute(['run', '--last-failed-in', folder, '--dry-run']);
  expect(await repeat('absent')).toMatchObject({ status: 64, stderr: expect.stringContaining('in absent;') });
  expect((await repeat(redNight)).stdout).toContain(`--seed ${readResults(redNight).seed}.`);
});

test('a red run does not become the baseline that excuses its own failures', async () => {
  enterProject({ 'kafka-chaos.yaml': 'max-outage: 15s' });
  cpSync(redNight, 'red', { recursive: true });
  const { status, stderr } = await execute([...args, '--since', 'red']);
  expect(status).toBe(0);
  expect(stderr).not.toContain('baseline');
});
