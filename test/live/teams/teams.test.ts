/** Each example team gets the answers of docs/examples/teams/README.md. Select tests with -t 'shop/watch'. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test as base, beforeEach, expect, inject } from 'vitest';
import { parse } from 'yaml';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { listUsedAcceptances } from '../../../src/judge/verdicts/objectives/acceptances.ts';
import { listReasons } from '../../../src/judge/verdicts/reasons.ts';
import { listResources } from '../engine.ts';
import type { Running } from '../follow.ts';
import { expectStatus, openProject, type Project, startProduction } from './project.ts';
import { prepareStall } from './stall.ts';

/** `weakIn` is an experiment that needs `accept`. */
const teams = [
  {
    name: 'shop',
    cluster: { mode: 'kraft', zones: 3, security: 'SASL_SSL:SCRAM-SHA-512' },
    topics: ['orders', 'invoices', 'products', 'page-views'],
    weakIn: 'broker-crashes',
  },
  {
    name: 'logistics',
    cluster: { mode: 'zk' },
    topics: ['parcel-scans', 'tracking-events', 'depots'],
    weakIn: 'service-crashes',
  },
  {
    name: 'payments',
    cluster: { mode: 'kraft-combined' },
    resources: ['--broker-config', 'kafka.yaml', '--topics', 'topics.yaml'],
    topics: ['payments', 'ledger-entries', 'settlements'],
    weakIn: 'broker-crashes',
  },
];

// These callbacks run in reverse order, so this one follows the clean-up of the test.
beforeEach(({ onTestFinished }) => onTestFinished(async () => expect(await listResources()).toEqual([])));

for (const { name, cluster, resources, topics, weakIn } of teams) {
  const test = (step: string, check: (project: Project) => Promise<void>) =>
    base(`${name}/${step}`, async () => check(await openProject(name, step)));

  test('init', async (project) => {
    const source = resources ?? (await connectToProduction(project)).access;
    rmSync(project.file);
    const notes = await expectStatus(project.start('init', ...source), 0);
    expect(parse(readFileSync(project.file, 'utf8'))).toMatchObject({ kafka: '3.9.2', ...cluster });
    const plan = await expectStatus(project.start('run', '--dry-run', '--verbose'), 0);
    // The login of `up` is that of an application, which may not describe brokers.
    if (cluster.security) expect(notes).toContain('Not checked: your broker settings');
    else expect(plan).toContain('replica.lag.time.max.ms=7000');
    for (const topic of topics) expect(plan).toContain(`topic ${topic}:`);
  });

  test('run', async ({ start, out }) => {
    await expectStatus(start('run', '--out', out), 0);
    const { run } = readResults(out).results.findLast(({ experiment }) => experiment === weakIn)!;
    expect(listUsedAcceptances(run!)).toHaveLength(1);
    expect(run!.service).toMatchObject({ violations: 0 });
  });

  test('recommend', async ({ start }) => {
    const text = await expectStatus(start('recommend'), 0);
    expect(text).toContain(`--mode ${cluster.mode} with Kafka 3.9.2,`);
    expect(text).toContain('No change is needed');
  });

  test('upgrade', (project) => expectGo(project, project.start('upgrade', '--out', project.out)));

  test('watch', async (project) => expectGo(project, await watchRollingRestart(project)));

  // The service stalls only once, so a retry would pass.
  test('stalled-run', (project) =>
    // With the team's patience, the service could count as stuck.
    expectStallToFail(project, 'max-outage', () =>
      project.start('run', 'broker-crashes', '--patience', '80s', '--no-retry', '--out', project.out),
    ));

  test('stalled-upgrade', (project) =>
    expectStallToFail(project, 'max-planned-outage', () =>
      project.start('upgrade', '--no-retry', '--out', project.out),
    ));

  test('stalled-watch', (project) =>
    expectStallToFail(project, 'max-planned-outage', () => watchRollingRestart(project)));
}

base('logistics/whole-way', async () => {
  const project = await openProject('logistics', 'whole-way');
  for (const path of [project.file, join(project.folder, 'server.properties')])
    writeFileSync(path, readFileSync(path, 'utf8').replace('3.9', '3.6'));
  await expectGo(project, project.start('upgrade', '--to', '4.4.0', '--out', project.out));
  expect(readLastRun(project).upgrade).toMatchObject({ from: '3.6.2', via: '3.9.2', to: '4.4.0' });
});

/** @returns the name of the cluster, and the arguments with its address and login */
async function connectToProduction(project: Project): Promise<{ cluster: string; access: string[] }> {
  const { cluster, bootstrapServers, clientProperties } = await startProduction(project);
  const login = clientProperties === null ? [] : ['--client-config', clientProperties];
  return { cluster, access: [bootstrapServers[0]!, ...login] };
}

async function watchRollingRestart(project: Project): Promise<Running> {
  const { cluster, access } = await connectToProduction(project);
  const restart = [
    process.execPath,
    join(import.meta.dirname, 'rolling-restart.ts'),
    inject('installedProgram'),
    cluster,
  ];
  return project.start('watch', ...access, '--out', project.out, '--', ...restart);
}

function readLastRun({ out }: Project): Run {
  return readResults(out).results.at(-1)!.run!;
}

async function expectGo(project: Project, command: Running): Promise<void> {
  await expectStatus(command, 0);
  expect(readLastRun(project)).toMatchObject({ decision: { verdict: 'go' }, service: { violations: 0 } });
}

async function expectStallToFail(
  project: Project,
  limit: string,
  start: () => Running | Promise<Running>,
): Promise<void> {
  const stall = prepareStall(project, limit);
  const command = await start();
  await Promise.all([stall(command), expectStatus(command, 1)]);
  const failures = listReasons(readLastRun(project)).filter(({ outcome }) => outcome === 'failed');
  expect(failures).not.toEqual([]);
  // An experiment names the metric, and the verdict of an upgrade or a watch has a clause.
  for (const { reason } of failures)
    expect(reason).toMatch(/service (without output|output delayed|had no output|was delayed)/);
}
