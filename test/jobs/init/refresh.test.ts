import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type ReadCluster, readCluster } from '../../../src/jobs/init/read-cluster.ts';
import { addReassignments } from '../../../src/kafka/requests/describe-cluster.ts';
import type { DescribedTopic } from '../../../src/model/cluster/description.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { execute } from '../../entry/commands/execute.ts';
import { describeTopic } from '../../kafka/requests/written-inventory.ts';
import { enterProject } from '../../session/project/in-project.ts';
import { readFolder } from './folder.ts';

vi.mock('../../../src/jobs/init/read-cluster.ts', { spy: true });
vi.mock('node:fs', async (load) => {
  const fs = await load<typeof import('node:fs')>();
  return { ...fs, renameSync: vi.fn(fs.renameSync) };
});

const topic = (name: string, ids: number[], inSync = ids): DescribedTopic => ({
  ...describeTopic(name, []),
  partitions: [{ topic: name, index: 0, replicas: ids.map(String), inSync: inSync.map(String) }],
});
const first = [topic('orders', [1, 2, 3])];
const later = [...first, topic('refunds', [1, 4, 2])];
const brokerCopy = 'kafka-chaos/server.properties';

async function init(changes: Partial<ReadCluster>, ...options: string[]) {
  vi.mocked(readCluster).mockResolvedValue({
    id: 'production',
    release: '3.9',
    topology: createTopology('kraft', { brokers: 6, controllers: 3, zookeepers: 0, zones: 3 }),
    access: { bootstrapServers: [] },
    brokerSettings: [{ 'default.replication.factor': '3', 'min.insync.replicas': '2' }],
    topics: first,
    canSeeAllTopics: true,
    ...changes,
  });
  return await execute(['init', 'kafka.invalid:9092', ...options]);
}

const dryRun = async () =>
  (await execute(['run', 'broker-crashes', '--dry-run'])).stdout.replaceAll(/\s+/g, ' ');

beforeEach(async () => {
  enterProject({});
  await init({});
  appendFileSync('kafka-chaos.yaml', '# ours\n');
});

test('shows new risks first, keeps the project file, and removes a reassignment that is done', async () => {
  const { stdout } = await init({ topics: later }, '--refresh');
  expect(stdout).toMatch(/^Refreshed.*\n +New risk +rack-placement \(refunds-0\)\n +New topics +refunds\n/);
  expect(readFolder('.')).toMatchObject({
    'kafka-chaos.yaml': expect.stringContaining('# ours'),
    'kafka-chaos/reassignment.json': expect.stringContaining('[1,6,2]'),
  });
  expect((await init({}, '--refresh')).stdout).toContain('Risk gone');
  expect(Object.keys(readFolder('kafka-chaos'))).toEqual(['origin.json', 'server.properties', 'topics.txt']);
});

test('a copy of the client settings remembers the profile that was not read', async () => {
  enterProject({
    'application.yml': 'spring.kafka.producer.acks: all',
    'application-live.yml': 'spring.kafka.producer.acks: 0',
  });
  const gap = 'Not checked: the Spring profile live';
  expect((await init({}, '--client-config', 'application.yml')).stdout).toContain(gap);
  expect((await init({}, '--refresh')).stdout).toContain(gap);
  rmSync('application-live.yml');
  expect((await init({}, '--refresh', '--client-config', 'application.yml')).stdout).not.toContain(gap);
});

test('a copy has the reassignments in progress, so that their targets are assessed', async () => {
  const topics = addReassignments(
    [topic('orders', [1, 2, 4, 3], [1, 2, 3])],
    [
      {
        topic: 'orders',
        index: 0,
        replicas: ['1', '2', '4'],
        reassignment: { adding: ['4'], removing: ['3'] },
      },
    ],
  );
  const { stdout } = await init({ topics }, '--refresh');
  expect(stdout).toMatch(/New risk +rack-placement \(orders-0\)/);
  expect(readFolder('kafka-chaos')['topics.txt']).toContain('ReplicationFactor: 3');
  expect(Object.keys(readFolder('kafka-chaos'))).not.toContain('reassignment.json');
});

test.each([
  [3, false],
  [9, true],
])('a copy tells whether observer %i is running', async (observer, isRisk) => {
  const constraints = '{"version":2,"replicas":[{"count":2}],"observers":[{"count":1}]}';
  const config = { 'confluent.placement.constraints': constraints };
  const topics = [{ ...topic('orders', [1, 2, observer], [1, 2]), config }];
  expect((await init({ topics }, '--refresh')).stdout.includes('replicas-out-of-sync')).toBe(isRisk);
});

test('the answer says how old the copies are', async () => {
  vi.setSystemTime(Date.now() + 40 * 86_400_000);
  onTestFinished(() => void vi.useRealTimers());
  expect(await dryRun()).toContain('40 days ago');
});

test('an edit is named beside the verdict, but other line endings are no edit', async () => {
  writeFileSync(brokerCopy, readFileSync(brokerCopy, 'utf8').replaceAll('\n', '\r\n'));
  expect(await dryRun()).not.toContain('your edits');
  appendFileSync(brokerCopy, 'num.io.threads=2\n');
  expect(await dryRun()).toContain(`Not checked: whether production has your edits in ${brokerCopy}`);
  expect((await init({}, '--refresh')).stdout).toContain(`${brokerCopy}.edited`);
  expect(await dryRun()).not.toContain('your edits');
});

test.each([0, 1, 2])('a refresh that ends after %i files loses nothing', async (done) => {
  appendFileSync(brokerCopy, 'num.io.threads=2\n');
  const rename = vi.mocked(renameSync);
  const real = rename.getMockImplementation()!;
  for (let i = 0; i < done; i++) rename.mockImplementationOnce(real);
  rename.mockImplementationOnce(() => {
    throw new Error('interrupted');
  });
  expect((await init({ topics: later }, '--refresh')).status).toBe(2);
  expect(await dryRun()).toContain('topic orders');
  expect((await init({ topics: later }, '--refresh')).stdout).toContain('✗ rack-placement');
  expect(readFileSync(`${brokerCopy}.edited`, 'utf8')).toContain('num.io.threads=2');
});

test('the copies of an earlier init still work, and can be refreshed', async () => {
  rmSync('kafka-chaos/origin.json');
  writeFileSync(
    'kafka-chaos/topics.txt',
    'Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs:\n',
  );
  expect(await dryRun()).toMatch(/their age is unknown.*Not checked: the placement/);
  await init({}, '--refresh');
  expect(await dryRun()).toContain('1 partition on 6 brokers in 3 racks');
});

test('another cluster is refused, and a weaker login keeps what it cannot read', async () => {
  const before = readFolder('.');
  expect((await init({ id: 'staging' }, '--refresh')).stderr).toContain('another cluster');
  expect(readFolder('.')).toEqual(before);
  expect((await init({ brokerSettings: [] }, '--refresh')).stdout).toContain('was not refreshed');
  expect(readFileSync(brokerCopy, 'utf8')).toBe(before[brokerCopy]);
});

test("the version comes from Strimzi's resource", async () => {
  enterProject({});
  const { stdout } = await init({ strimzi: { version: '3.9.1', ignored: [] } });
  expect(stdout).toContain('Kafka 3.9.1');
  expect(stdout).not.toContain('guess');
});

test('upgrade checks the state that init read last', async () => {
  const upgrade = () => execute(['upgrade', '--to', '4.4.0', '--dry-run']);
  await init({ state: { fencedBrokers: [9] } }, '--refresh');
  expect(await upgrade()).toMatchObject({ status: 1, stdout: expect.stringContaining('Broker 9 is fenced') });
  await init({ state: { features: { 'metadata.version': 20 } } }, '--refresh');
  expect(await upgrade()).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('metadataVersion=3.8-IV0'),
  });
});
