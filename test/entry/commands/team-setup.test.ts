/** What a team's files make of the plan. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import brokerCrashes from '../../../experiments/essentials/broker-crashes.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';
import { execute } from './execute.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-team-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, ...lines: string[]): string {
  writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  return join(folder, name);
}

const brokers = file(
  'server.properties',
  ...['process.roles=broker', 'node.id=7', 'broker.rack=north', 'num.partitions=9', 'log.retention.hours=48'],
  ...['broker.session.timeout.ms=7000', 'unclean.leader.election.enable=false', 'min.insync.replicas=2'],
);
const topics = file('topics.yaml', '- { name: clicks, partitions: 40, replicationFactor: 3 }');
const clients = file('client.properties', 'acks=1', 'request.timeout.ms=7777');
const setup = ['--broker-config', brokers, '--topics', topics, '--client-config', clients];
const service = ['--service-command', 'true', '--input', 'clicks', '--output', 'visits'];
const project = (...lines: string[]) => ['--config', file('project.yaml', ...lines)];

async function dryRun(...args: string[]) {
  const { status, stdout, stderr } = await execute([...args, '--dry-run']);
  expect(status, stderr).toBe(0);
  const names = /if all pass:\n((?: .*\n)+)/.exec(stdout)?.[1]?.match(/[\w-]+/g) ?? [];
  return { plan: stdout.replaceAll(/\s+/g, ' '), stderr, names };
}

test.each([
  'run kill-leader',
  'clients kill-leader --client java',
  'sweep kill-leader --set controller:broker.session.timeout.ms=4000,5000',
  'explore',
  'bisect kill-leader --good 4.3.1 --bad 4.4.0',
  'upgrade --from 3.9.2 --to 4.4.0',
])("%s takes the team's settings, topics and client settings", async (command) => {
  const accept = project('accept: { upgrade: { findings: [weak-acks], why: only clicks } }');
  const { plan } = await dryRun(...command.split(' '), ...setup, ...accept);
  for (const part of ['log.retention.hours=48', 'clicks: ', 'request.timeout.ms=7777', 'acks=1'])
    expect(plan).toContain(part);
  expect(plan).not.toMatch(/node\.id=|broker\.rack=/);
});

test('a run has the mode of the file, and a short name', async () => {
  const file = project('set: [broker:num.io.threads=5]', 'security: SSL');
  const { plan } = await dryRun('run', 'kill-leader', ...setup, ...file);
  expect(plan).toMatch(/ kill-leader kraft: Kills .* broker:num.io.threads=5.* 1 run,/);
});

test('--max-outage works without an application, and with a service', async () => {
  for (const more of [[], service]) {
    const { plan } = await dryRun('run', 'kill-leader', '--max-outage', '15s', ...more);
    expect(plan).toContain('no outage is longer than 15.0 s');
  }
});

test('with only a health check, --max-outage limits only the application', async () => {
  const app = ['--service-command', 'true', '--service-health', 'http://127.0.0.1:1/'];
  const { plan } = await dryRun('run', 'kill-leader', '--max-outage', '2s', ...app);
  expect(plan).toContain('serviceHealth.longestMs ≤ 2.0 s');
  expect(plan).not.toContain('no outage is longer');
});

test('a suite skips what would override the setup, and breaks the service', async () => {
  const { names, plan, stderr } = await dryRun('run', '--suite', 'extended', ...setup, ...service);
  expect(plan).toMatch(/\d+ runs of \d+ experiments, roughly \d+ minutes if all pass:/);
  expect(names).toEqual(expect.arrayContaining(['kill-leader', 'service-dies-before-output']));
  for (const name of ['unclean-on', 'wrong-certificate', 'zk-all-down']) expect(names).not.toContain(name);
  expect(stderr).toMatch(/skipped unclean-on, because .*topic:unclean.leader.election.enable=true/);
});

test('an experiment that the user names runs, and says what it overrides', async () => {
  expect((await dryRun('run', 'unclean-on', ...setup)).stderr).toContain('unclean-on overrides your setup');
});

test('a suite skips what has no room for a load', async () => {
  const { names, stderr } = await dryRun('run', '--suite', 'extended', '--load', '2MB/s');
  expect(names).not.toContain('fill-disk');
  expect(stderr).toMatch(/fill-disk.*no room for a load/);
});

test('a bare run chooses the essentials that fit the project', async () => {
  const few = await dryRun('run', ...project('mode: kraft'));
  expect(few.names).toEqual([
    ...['all-brokers-crash', 'broker-hangs', 'coordinator-crashes', 'add-latency', 'broker-crashes'],
    ...[
      'broker-is-cut-off',
      'broker-misses-changes',
      'brokers-restart',
      'client-crashes',
      'controller-crashes',
    ],
    ...[
      'disk-is-full',
      'disk-is-slow',
      'drop-quorum',
      'follower-falls-behind',
      'not-enough-replicas',
      'stalled-disk',
    ],
  ]);
  expect(few.plan).not.toContain('kafkajs');
  const { names } = await dryRun('run', ...project('mode: zk', 'zones: 3'), ...service);
  expect(names).toEqual(expect.arrayContaining(['zone-is-lost', 'zookeeper-crashes', 'service-crashes']));
  expect(names).not.toContain('controller-crashes');
});

test('the zone that is lost is the one with the majority of the quorum', async () => {
  const { plan } = await dryRun(
    'run',
    'zone-is-lost',
    '--mode',
    'kraft',
    '--zones',
    'brokers=abc,controllers=acc',
  );
  expect(/largest zone \((.*?)\)/.exec(plan)![1]!.split(', ').sort()).toEqual([
    'broker-3',
    'controller-2',
    'controller-3',
  ]);
});

test("an experiment can belong to a suite of the team's own", async () => {
  const own = file(
    'ours.ts',
    "export default { name: 'ours', shows: 'x', suites: ['payments'], method: [],",
    "expectations: [{ name: 'nothing lost', measure: 'safety.lost', equals: 0 }] };",
  );
  await dryRun('run', own);
  const config = project('suites: { merge: [kill-leader, ./ours.ts] }');
  expect((await dryRun('run', '--suite', 'merge', ...config)).names).toEqual(['kill-leader', 'ours']);
  expect((await dryRun('run', '--suite', 'payments', ...config)).names).toEqual(['ours']);
});

test('a misspelt experiment under "accept" is refused', async () => {
  const config = project('accept: { broker-hang: { max-outage: 70s, why: known } }');
  expect(await execute(['run', '--dry-run', ...config])).toMatchObject({
    status: 64,
    stderr: expect.stringMatching(/no such experiment.*broker-hangs/),
  });
});

test('an offsets topic with one replica has one replica in the test cluster', async () => {
  const listed = file(
    'internal.yaml',
    ...['clicks', '__consumer_offsets'].map(
      (name) => `- { name: ${name}, partitions: 3, replicationFactor: 1 }`,
    ),
  );
  const { plan } = await dryRun('run', 'broker-crashes', '--topics', listed, ...service);
  expect(plan).toContain('offsets.topic.replication.factor=1');
  expect(plan.split('Nothing was started')[0]).not.toContain('min.insync.replicas');
  // For the topics that the service creates.
  expect(plan).toContain('default.replication.factor=3');
});

test('a smaller test cluster does not lower the minimum of a topic that it can copy', async () => {
  const large = file('large.properties', 'default.replication.factor=4', 'min.insync.replicas=2');
  const pair = file('pair.yaml', '- { name: pair, partitions: 3, replicationFactor: 2 }');
  const { plan } = await dryRun('run', 'broker-crashes', '--broker-config', large, '--topics', pair);
  expect(plan).toContain('pair: 3 partitions, 2 replicas, min.insync.replicas=2');
});

test.each([
  [15_000, 400],
  [1_000, 100],
])('to check a limit of %i ms, the essentials write every %i ms', async (maxOutage, intervalMs) => {
  const { addWorkload: change } = await readWorkloadFlags({ maxOutage, client: 'java' });
  const { workload } = change(checkExperiment(brokerCrashes, 'broker-crashes'));
  expect(workload).toMatchObject({ intervalMs, applications: [{ intervalMs }] });
});

test('the night attacks the service before the brokers', async () => {
  const { names } = await dryRun('run', '--suite', 'essentials', ...service);
  expect(names[0]).toBe('service-dies-before-output');
  expect(
    names
      .slice((names as string[]).indexOf('all-brokers-crash'))
      .filter((name) => /^(service|record)-/.test(name)),
  ).toEqual([]);
});

test('the night adds partitions after the failures of brokers, because they cannot be removed', async () => {
  const { names } = await dryRun('run', '--suite', 'essentials', ...service);
  // The disk faults have their own cluster.
  expect(names.findLast((name) => !name.startsWith('disk-'))).toBe('partitions-are-added');
});
