/** The dry run of a night: a summary, and everything with --verbose. */

import { expect, test } from 'vitest';
import { enterProject } from '../../session/project/in-project.ts';
import { execute } from './execute.ts';

const files = {
  'kafka-chaos.yaml': `kafka: 3.9.2
mode: kraft
broker-config: server.properties
topics: topics.yaml
client: java:producer
client-config: client.properties
service-command: ./meter
input: readings
output: bills
record: '{"id":"{id}","at":"{time}"}'
max-outage: 25s
max-planned-outage: 4s
accept: { broker-hangs: { max-outage: 55s, why: the meters retry } }
`,
  'server.properties':
    'process.roles=broker\ndefault.replication.factor=3\nnum.io.threads=6\nreplica.lag.time.max.ms=9000\nmin.insync.replicas=2\n',
  'topics.yaml': `- { name: readings, partitions: 3, replicationFactor: 3 }
- { name: bills, partitions: 3, replicationFactor: 3 }
`,
  'client.properties': 'request.timeout.ms=6500\n',
};

async function dryRun(args: string[], changed: Record<string, string> = {}) {
  enterProject({ meter: '', ...files, ...changed });
  const { status, stdout, stderr } = await execute([...args, '--dry-run']);
  expect(status, stderr).toBe(0);
  return { lines: stdout.trimEnd().split('\n'), text: stdout.replaceAll(/\s+/g, ' ') };
}

test('the dry run of a night fits one screen, and says how to see the rest', async () => {
  const { lines, text } = await dryRun(['run']);
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  for (const part of [
    '3 brokers, Kafka 3.9.2, mode kraft',
    '2 topics: readings, bills',
    'run ./meter',
    'request.timeout.ms=6500',
    'no outage is longer than 25.0 s',
    'in brokers-restart: no outage is longer than 4.0 s',
    'in broker-hangs: accepted instead',
    'disk-is-slow',
    'minutes if all pass',
    'Nothing was started',
  ])
    expect(text.split(part), part).toHaveLength(2);
  expect(lines.at(-1)).toContain('--verbose');
});

test('--verbose prints all steps and settings, and what runs share only once', async () => {
  const { text } = await dryRun(['run', '--verbose']);
  expect(text).toMatch(/num\.io\.threads=6 .* broker-hangs kraft: .* pause: the leader/);
  for (const part of ['a sample record', 'no outage is longer than 25.0 s', 'outages.untilHealed'])
    expect(text.split(part), part).toHaveLength(2);
});

test.each([[[]], [['--verbose']]])('a sample with random values is printed once (%j)', async (args) => {
  const { text } = await dryRun(['run', '--record', 'record.mjs', ...args], {
    'record.mjs':
      'export default { create: ({ id }) => ({ value: JSON.stringify({ id, n: Math.random() }) }) };',
  });
  expect(text.split('a sample record')).toHaveLength(2);
});

test('a named experiment has its steps without --verbose', async () => {
  expect((await dryRun(['run', 'broker-hangs'])).text).toContain('pause: the leader');
});

test('the summary has the risks, and what was not checked', async () => {
  const topics = files['topics.yaml'].replaceAll('Factor: 3', 'Factor: 2');
  const { text } = await dryRun(['run'], { 'topics.yaml': topics });
  expect(text).toMatch(/too-few-replicas: .* Not checked: .*more \(see --verbose\)/);
  expect(text.split('Not checked')).toHaveLength(2);
  expect((await dryRun(['run', '--verbose'])).text).toContain('Not checked: your internal topics');
});

test('thousands of accepted topics and many gaps do not make it longer', async () => {
  const topics = Array.from({ length: 4_000 }, (_, i) => `scratch-${i}`);
  const project = files['kafka-chaos.yaml'].replace(
    'accept: {',
    `accept: { all: { topics: [${topics}], why: scratch },`,
  );
  const { lines, text } = await dryRun(['run'], { 'kafka-chaos.yaml': project });
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(text).toContain('and 3995 more may be unavailable');
  expect(lines.filter((line) => line.includes('(see --verbose)'))).toHaveLength(1);
});

test('"clients" has a summary and --verbose too', async () => {
  expect((await dryRun(['clients'])).text).not.toContain('boot ');
  expect((await dryRun(['clients', '--verbose'])).text).toContain('boot ');
});
