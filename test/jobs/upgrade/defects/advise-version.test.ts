import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { execute } from '../../../entry/commands/execute.ts';
import { createFolder } from '../../init/folder.ts';

async function runIn(files: Record<string, string>, ...args: string[]) {
  const home = process.cwd();
  process.chdir(createFolder(files));
  onTestFinished(() => process.chdir(home));
  return await execute(args);
}

test.each([
  ['kafka: 3.9.2', '4.3.2'],
  ['kafka: 3.9.2\nuses: { transactions: true }', '4.2.2'],
  ['kafka: 3.6.2\nmode: zk', '4.3.2'],
  ['kafka: 4.3.2', '4.4.0'],
])('%j gets the advice %s on one screen', async (project, version) => {
  const { status, stdout } = await runIn({ 'kafka-chaos.yaml': project }, 'upgrade');
  expect(status).toBe(0);
  expect(stdout).toContain(`--to ${version} --dry-run`);
  expect(stdout.split('\n').length).toBeLessThanOrEqual(24);
});

test('says which answer would change the advice', async () => {
  const { stdout } = await runIn({}, 'upgrade', '--from', '3.9.2');
  expect(stdout.replaceAll('\n', ' ')).toContain('If you use transactions, take 4.2.2.');
});

test('refuses a misspelt trait', async () => {
  const { status, stderr } = await runIn({ 'kafka-chaos.yaml': 'uses: { transaction: true }' }, 'upgrade');
  expect(status).toBe(64);
  expect(stderr).toContain('transactions');
});

test('the night names the serious defects of the present version', async () => {
  const files = {
    'kafka-chaos.yaml': 'kafka: 3.8.0\nbroker-config: server.properties',
    'server.properties': 'process.roles=broker\ndefault.replication.factor=3\nlog.retention.hours=720',
  };
  const { stdout } = await runIn(files, 'run', 'kill-leader', '--dry-run');
  expect(stdout).toContain('KAFKA-17584');
});

test('init asks only about the traits that the files leave open', async () => {
  const files = { 'server.properties': 'process.roles=broker\ncontroller.quorum.voters=1@a:9093' };
  await runIn(files, 'init', '--broker-config', 'server.properties');
  const [, questions] = readFileSync('kafka-chaos.yaml', 'utf8').split('# uses:\n');
  expect(questions).toContain('transactions: true');
  expect(questions).not.toMatch(/quorum|tiered/);
});
