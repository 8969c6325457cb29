/** The example teams rehearse an upgrade, and watch a rolling restart of their own cluster. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, inject, test } from 'vitest';
import { parse } from 'yaml';
import type { ClusterStatus } from '../../../src/entry/library/background.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import type { Running } from '../follow.ts';
import { expectNoLeftovers, expectStatus, openProject, type Project, startProduction } from './project.ts';
import { prepareStall } from './stall.ts';

beforeEach(expectNoLeftovers);

const go = { decision: { verdict: 'go' }, service: { violations: 0 } };

test('logistics gets a Go for the whole way from ZooKeeper on Kafka 3.6 to Kafka 4', async () => {
  const project = await openProject('logistics', 'whole-way');
  for (const path of [project.file, join(project.folder, 'server.properties')])
    writeFileSync(path, readFileSync(path, 'utf8').replace('3.9', '3.6'));
  await expectStatus(project.start('upgrade', '--to', '4.4.0', '--out', project.out), 0);
  expect(readLastRun(project)).toMatchObject({
    ...go,
    upgrade: { from: '3.6.2', via: '3.9.2', to: '4.4.0' },
  });
});

test('init copies the cluster of shop, which gets a Go for a rolling restart', async () => {
  const project = await openProject('shop', 'watch');
  const production = await startProduction(project);
  const { keys, plan } = await copyCluster('shop', production);
  expect(keys).toMatchObject({ kafka: '3.9.2', mode: 'kraft', zones: 3, security: 'SASL_SSL:SCRAM-SHA-512' });
  for (const topic of ['orders', 'invoices', 'products', 'page-views']) expect(plan).toContain(topic);

  await expectStatus(watchRollingRestart(project, production), 0);
  expect(readLastRun(project)).toMatchObject(go);
});

test('init copies the cluster of logistics, which gets a No-go if its service stalls in a watch', async () => {
  const project = await openProject('logistics', 'stalled-watch');
  const stall = prepareStall(project);
  const production = await startProduction(project);
  const { keys, plan } = await copyCluster('logistics', production);
  expect(keys).toMatchObject({ kafka: '3.9.2', mode: 'zk' });
  for (const text of ['parcel-scans', 'tracking-events', 'depots', 'replica.lag.time.max.ms=7000'])
    expect(plan).toContain(text);

  const watch = watchRollingRestart(project, production);
  await Promise.all([stall(watch), expectStatus(watch, 1)]);
  const broken = readLastRun(project).decision!.checklist.filter(({ passed }) => passed === false);
  expect(broken).not.toEqual([]);
  for (const { id } of broken) expect(id).toMatch(/^limit:service\./);
});

/** @returns the arguments with the address and the login */
function getAccess({ bootstrapServers, clientProperties }: ClusterStatus): string[] {
  return [bootstrapServers[0]!, ...(clientProperties === null ? [] : ['--client-config', clientProperties])];
}

function watchRollingRestart({ start, out }: Project, production: ClusterStatus): Running {
  const script = join(import.meta.dirname, 'rolling-restart.ts');
  const restart = [process.execPath, script, inject('installedProgram'), production.cluster];
  return start('watch', ...getAccess(production), '--out', out, '--', ...restart);
}

/** @returns the keys of the project file that `init` writes, and the plan of a night with it */
async function copyCluster(team: string, production: ClusterStatus) {
  const { file, start } = await openProject(team, 'init');
  rmSync(file);
  await expectStatus(start('init', ...getAccess(production)), 0);
  const plan = await expectStatus(start('run', '--dry-run', '--verbose'), 0);
  return { keys: parse(readFileSync(file, 'utf8')), plan };
}

function readLastRun({ out }: Project): Run {
  return readResults(out).results.at(-1)!.run!;
}
