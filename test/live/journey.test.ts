/** One project goes through the jobs of the README. test/live/teams has teams with other setups. */
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { ClusterStatus } from '../../src/entry/library/background.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { createFolder } from '../jobs/init/folder.ts';
import { listResources, userDockerHost } from './engine.ts';
import { follow } from './follow.ts';
import { resultsFolder } from './program.ts';

const root = join(import.meta.dirname, '../..');
const cli = join(root, 'src/cli.ts');

const files = {
  'server.properties': `process.roles=broker,controller
broker.session.timeout.ms=7000
group.initial.rebalance.delay.ms=0`,
  'topics.yaml': `- { name: orders, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: invoices, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: scratch, partitions: 1, replicationFactor: 1 }`,
};

const accept = { all: { topics: ['scratch'], why: 'nobody needs it' } };

const service = {
  suites: { short: ['broker-crashes'] },
  suite: 'short',
  'service-command': `"${process.execPath}" "${join(root, 'docs/examples/order-service/invoices.ts')}"`,
  input: 'orders',
  output: 'invoices',
  // The service awaits each send. While a broker starts on a slow machine, it handles about four per second.
  'input-rate': 3,
  patience: '60s',
  // The service uses kafkajs, which backs off, and waits for its old session whenever its coordinator moves.
  'max-outage': '60s',
  'max-planned-outage': '60s',
};

/** @returns what the command has printed */
async function expectSuccess(cwd: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, DOCKER_HOST: userDockerHost };
  const { status, stdout, stderr } = await follow(spawn(process.execPath, [cli, ...args], { cwd, env }))
    .ended;
  expect(status, stderr + stdout).toBe(0);
  return stdout;
}

async function expectPassedRun(project: string, job: string, ...args: string[]): Promise<Run> {
  const out = resultsFolder();
  await expectSuccess(project, job, '--out', out, ...args);
  return readResults(out).results.at(-1)!.run!;
}

function editProject(project: string, edits: object): void {
  const path = join(project, 'kafka-chaos.yaml');
  writeFileSync(path, stringify({ ...parse(readFileSync(path, 'utf8')), ...edits }));
}

/** Reads a running cluster into the project, and watches the restart of one of its nodes. */
async function initAndWatch(project: string): Promise<Run> {
  const production = createFolder(files);
  const setup = ['--kafka', '3.9.2', '--broker-config', 'server.properties', '--topics', 'topics.yaml'];
  const { cluster, bootstrapServers }: ClusterStatus = JSON.parse(
    await expectSuccess(production, 'up', ...setup, '--json'),
  );
  try {
    await expectSuccess(project, 'init', bootstrapServers[0]!);
    editProject(project, { accept });
    const restart = `"$0" "$1" inject stop node-2 --cluster ${cluster} && "$0" "$1" heal --cluster ${cluster}`;
    const command = ['sh', '-c', restart, process.execPath, cli];
    return await expectPassedRun(project, 'watch', bootstrapServers[0]!, '--', ...command);
  } finally {
    await expectSuccess(production, 'down', cluster);
  }
}

test('a project goes through init, watch, recommend, a night with its service, and an upgrade', async () => {
  const project = createFolder();
  const watch = await initAndWatch(project);
  expect(watch.decision).toMatchObject({ verdict: 'go' });
  expect(watch.change!.happenings).toContainEqual(expect.objectContaining({ what: 'joined', broker: 2 }));

  const advice = await expectSuccess(project, 'recommend', '--max-outage', '30s', '--longest-pause', '8s');
  const [advised, sessionMs] = /broker\.session\.timeout\.ms=(\d+)/.exec(advice)!;
  expect(Number(sessionMs)).toBeGreaterThan(8_000);

  editProject(project, { ...service, set: [`broker:${advised}`] });
  const night = await expectPassedRun(project, 'run');
  const upgrade = await expectPassedRun(project, 'upgrade', '--to', '4.4.0');
  for (const run of [night, upgrade]) {
    expect(run.cluster.effectiveConfig['node-1']).toMatchObject({
      'broker.session.timeout.ms': sessionMs,
      'group.initial.rebalance.delay.ms': '0',
    });
    expect(run.otherTopics?.affected.map(({ topic }) => topic)).toContain('scratch');
    expect(run.service).toMatchObject({ violations: 0 });
  }
  expect(upgrade.decision).toMatchObject({ verdict: 'go' });
  const versions = upgrade.actions.filter(({ what }) => what === 'roll').map(({ kafka }) => kafka);
  expect(versions).toEqual(['4.4.0', '4.4.0', '4.4.0']);
  expect(await listResources()).toEqual([]);
});
