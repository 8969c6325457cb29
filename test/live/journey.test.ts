/** One project goes through several commands. test/live/teams has the complete journeys. */
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { createFolder } from '../jobs/init/folder.ts';
import { listResources, userDockerHost } from './engine.ts';
import { follow } from './follow.ts';
import { resultsFolder } from './program.ts';

const root = join(import.meta.dirname, '../..');

const files = {
  'server.properties': `process.roles=broker,controller
broker.session.timeout.ms=7000
group.initial.rebalance.delay.ms=0`,
  'topics.yaml': `- { name: orders, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: invoices, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: scratch, partitions: 1, replicationFactor: 1 }`,
};

const editsAfterInit = {
  kafka: '3.9.2',
  'service-command': `"${process.execPath}" "${join(root, 'docs/examples/order-service/invoices.ts')}"`,
  input: 'orders',
  output: 'invoices',
  // The service awaits each send. While a broker starts on a slow machine, it handles about four per second.
  'input-rate': 3,
  patience: '60s',
  // The service uses kafkajs, which backs off, and waits for its old session whenever its coordinator moves.
  'max-outage': '60s',
  'max-planned-outage': '60s',
  accept: { all: { topics: ['scratch'], why: 'nobody needs it' } },
};

async function expectSuccess(cwd: string, args: string[]): Promise<void> {
  const env = { ...process.env, DOCKER_HOST: userDockerHost };
  const child = spawn(process.execPath, [join(root, 'src/cli.ts'), ...args], { cwd, env });
  const { status, stdout, stderr } = await follow(child).ended;
  expect(status, stderr + stdout).toBe(0);
}

/** Checks that the command passes, and that it had the project's settings, topics and service. */
async function expectPassedRun(project: string, args: string[]): Promise<Run> {
  const out = resultsFolder();
  await expectSuccess(project, [...args, '--out', out]);
  const run = readResults(out).results.at(-1)!.run!;
  expect(run.cluster.effectiveConfig['node-1']).toMatchObject({ 'broker.session.timeout.ms': '7000' });
  expect(run.otherTopics?.affected.map(({ topic }) => topic)).toContain('scratch');
  expect(run.service).toMatchObject({ violations: 0 });
  return run;
}

test('after init, a project with a service and an accepted topic survives a crash and an upgrade', async () => {
  const project = createFolder(files);
  await expectSuccess(project, ['init', '--broker-config', 'server.properties', '--topics', 'topics.yaml']);
  const path = join(project, 'kafka-chaos.yaml');
  writeFileSync(path, stringify({ ...parse(readFileSync(path, 'utf8')), ...editsAfterInit }));

  await expectPassedRun(project, ['run', 'broker-crashes']);

  const { decision, actions } = await expectPassedRun(project, ['upgrade', '--to', '4.4.0']);
  expect(decision).toMatchObject({ verdict: 'go' });
  const versions = actions.filter(({ what }) => what === 'roll').map(({ kafka }) => kafka);
  expect(versions).toEqual(['4.4.0', '4.4.0', '4.4.0']);
  expect(await listResources()).toEqual([]);
});
