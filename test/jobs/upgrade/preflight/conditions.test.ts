/** A go may depend only on changes that the runbook makes. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { execute } from '../../../entry/commands/execute.ts';
import { createFolder } from '../../init/folder.ts';

vi.mock('../../../../src/session/ask-engine.ts', async (original) => ({
  ...(await original<object>()),
  findEngine: async () => undefined,
}));

const replicated = 'process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n';
const longRetention = `${replicated}log.retention.hours=720`;
const timestampLimit = 'log.message.timestamp.difference.max.ms';
const strimzi = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: depot }
spec:
  kafka:
    listeners: [{ name: plain, port: 9092, tls: false }]
    config: { default.replication.factor: 3, min.insync.replicas: 2, ${timestampLimit}: 60000 }
status: { operatorLastSuccessfulVersion: 1.4.0 }`;

async function dryRun(from: string, to: string, brokers: string, accept = '{}') {
  const home = process.cwd();
  const project = `broker-config: brokers.txt\naccept: ${accept}`;
  process.chdir(createFolder({ 'brokers.txt': brokers, 'kafka-chaos.yaml': project }));
  onTestFinished(() => process.chdir(home));
  const { status, stdout, stderr } = await execute(['upgrade', '--from', from, '--to', to, '--dry-run']);
  return { status, text: `${stdout} ${stderr}`.replaceAll(/\s+/g, ' ') };
}

const accepting = (names: string): string => `{ upgrade: { findings: [${names}], why: we have checked it } }`;

test.each([
  ['a known bug', '3.7.2', '3.8.0', longRetention, 'KAFKA-17584'],
  ['several known bugs', '4.1.2', '4.2.0', replicated, 'KAFKA-20322, KAFKA-20505, KAFKA-20254'],
  ['a risk', '3.9.2', '4.4.0', `${replicated}transaction.state.log.replication.factor=2`, 'too-few-replicas'],
  ['an edit without a runbook', '3.9.2', '4.4.0', strimzi, timestampLimit],
])('%s is a no-go until the team accepts it', async (_, from, to, brokers, names) => {
  const open = await dryRun(from, to, brokers);
  expect(open.status, open.text).toBe(1);
  expect(open.text).toContain(`findings: [${names}]`);
  const accepted = await dryRun(from, to, brokers, accepting(names));
  expect(accepted.status, accepted.text).toBe(0);
  expect(accepted.text).toContain('we have checked it');
});

test('accepting one bug of a version does not accept the others', async () => {
  const { status, text } = await dryRun('4.1.2', '4.2.0', replicated, accepting('KAFKA-20322'));
  expect(status).toBe(1);
  expect(text).toContain('findings: [KAFKA-20505, KAFKA-20254]');
});

test('a change that a step of the runbook makes leaves a go', async () => {
  const { status, text } = await dryRun('3.9.2', '4.4.0', `${replicated}${timestampLimit}=60000`);
  expect(status, text).toBe(0);
  expect(text).toMatch(/timestamp\.after\.max\.ms \(step \d of the runbook\)/);
});

test('the dry run knows the no-go of a test topic that needs all its replicas', async () => {
  const { status, text } = await dryRun(
    '3.9.2',
    '4.4.0',
    'process.roles=broker\ndefault.replication.factor=1',
  );
  expect(status).toBe(1);
  expect(text).toContain('cannot be written while a broker restarts');
});

test('only "upgrade" has findings to accept', async () => {
  const { status, text } = await dryRun('3.9.2', '4.4.0', replicated, '{ all: { findings: [a], why: b } }');
  expect(status).toBe(64);
  expect(text).toContain('applies only to "upgrade"');
});
