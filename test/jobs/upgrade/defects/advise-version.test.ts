import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { execute } from '../../../entry/commands/execute.ts';
import { createFolder } from '../../init/folder.ts';

vi.mock('../../../../src/session/ask-engine.ts', async (original) => ({
  ...(await original<object>()),
  findEngine: async () => undefined,
}));

async function runIn(files: Record<string, string>, ...args: string[]) {
  const home = process.cwd();
  process.chdir(createFolder(files));
  onTestFinished(() => process.chdir(home));
  return await execute(args);
}

test.each([
  ['kafka: 3.9.2', '4.2.2'],
  ['kafka: 3.9.2\nuses: { transactions: false }', '4.3.2'],
  ['kafka: 3.9.2\nuses: { transactions: true }', '4.2.2'],
  ['kafka: 3.6.2\nmode: zk', '4.2.2'],
  ['kafka: 4.3.2', '4.4.0'],
])('%j gets the advice %s on one screen', async (project, version) => {
  const { status, stdout } = await runIn({ 'kafka-chaos.yaml': project }, 'upgrade');
  expect(status).toBe(0);
  expect(stdout).toContain(`--to ${version} --dry-run`);
  expect(stdout.split('\n').length).toBeLessThanOrEqual(24);
});

test('says which answer would change the advice', async () => {
  const { stdout } = await runIn({}, 'upgrade', '--from', '3.9.2');
  expect(stdout.replaceAll('\n', ' ')).toContain('If you do not use transactions, take 4.3.2.');
});

/** @returns the output in one line */
async function upgrade(project: string, brokers: object | undefined, ...args: string[]): Promise<string> {
  const files = {
    'kafka-chaos.yaml': `${project}\nuses: { transactions: true }\n${brokers ? 'broker-config: b.json' : ''}`,
    'b.json': JSON.stringify(brokers ?? {}),
  };
  return (await runIn(files, 'upgrade', ...args)).stdout.replaceAll(/\s+/g, ' ');
}
const dryRunTo = (version: string) => ['--to', version, '--dry-run', '--out', 'out'];

test('advises to stay until the defect that an upgrade adds is fixed', async () => {
  expect(await upgrade('kafka: 4.2.2', undefined)).toMatch(
    /^Stay on Kafka 4.2.2.* 4.3.3 will fix KAFKA-20734/,
  );
});

test('names the unreleased patch that fixes a migration', async () => {
  expect(await upgrade('kafka: 3.9.2\nmode: zk', undefined)).toContain('3.9.3 will fix KAFKA-21062');
});

describe('with Strimzi', () => {
  const strimzi = {
    ...{ apiVersion: 'kafka.strimzi.io/v1beta2', kind: 'Kafka', metadata: { name: 'main' } },
    spec: { kafka: { listeners: [{ name: 'plain', port: 9092, tls: false }] } },
  };

  test.each([
    [[], 'from Kafka 4.1.1 to 4.2.2'],
    [dryRunTo('4.2.2'), 'Strimzi 0.51.0 with Kafka 4.1.1'],
  ])('the route avoids a version with a serious defect: %j', async (args, stage) => {
    expect(await upgrade('kafka: 3.9.2\nmode: kraft', strimzi, ...args)).toContain(stage);
  });

  test('no patch is advised that no operator supports', async () => {
    const text = await upgrade('kafka: 4.0.0\nmode: kraft', strimzi, ...dryRunTo('4.0.1'));
    expect(text).toContain('version 4.1.1 fixes it');
    expect(text).not.toContain('4.0.2');
  });
});

test.each([[[]], [dryRunTo('4.2.2')]])('leaves the nodes to their provider: %j', async (args) => {
  const msk = { Arn: 'arn:aws:kafka:x', Revision: 1, ServerProperties: btoa('num.io.threads=8') };
  const text = await upgrade('kafka: 3.9.2\nmode: zk', msk, ...args);
  expect(text.match(/only it can migrate the cluster to KRaft, and work around KAFKA-21062/g)).toHaveLength(
    1,
  );
  expect(text).not.toMatch(/controller_epoch|restart that controller|need a workaround/);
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
