import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import type { DockerDriver } from '../../../src/drivers/docker/driver.ts';
import { listBlockers } from '../../../src/jobs/upgrade/checks/preflight.ts';
import type { UpgradeRequest } from '../../../src/jobs/upgrade/model/upgrade-json.ts';
import { renderUpgradeHtml, renderUpgradeMarkdown } from '../../../src/jobs/upgrade/pages/document.ts';
import { copyTraits } from '../../../src/jobs/upgrade/traits.ts';
import { addMetadataVersion, checkConfiguration } from '../../../src/jobs/upgrade/upgrade-configuration.ts';
import { listDifferences } from '../../../src/kafka/setup/describe-setup.ts';
import { readBrokerConfigFile } from '../../../src/kafka/setup/read-setup.ts';
import type { DocumentedSetting } from '../../../src/model/cluster/settings.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';
import { evaluateRehearsal } from './checks/evaluate-rehearsal.ts';
import { literalTimeline, literalUpgrade } from './checks/literal-upgrade.ts';

type Documented = Record<string, DocumentedSetting>;
const atLeast = (least: number) => ({ default: null, type: 'int', validValues: `[${least},...]` });
const ofNodes = (least: number): Documented => ({
  'log.segment.bytes': atLeast(least),
  'broker.session.timeout.ms': atLeast(1),
  'num.partitions': atLeast(1),
  'log.message.timestamp.before.max.ms': atLeast(0),
});
const documented: Record<string, Documented> = {
  '3.9.2 nodes': {
    ...ofNodes(14),
    'offsets.commit.required.acks': atLeast(-1),
    'log.message.timestamp.difference.max.ms': atLeast(0),
    'metrics.jmx.whitelist': { default: null, type: 'string', validValues: '' },
  },
  '4.3.1 nodes': ofNodes(1_048_576),
  '3.9.2 topics': { 'segment.bytes': atLeast(14) },
  '4.3.1 topics': { 'segment.bytes': atLeast(1_048_576) },
};

vi.mock('../../../src/drivers/docker/image-facts.ts', () => ({
  readJavaOutput: async () => 'Found problem:',
  readDocumentedSettings: async (_: unknown, image: { kafkaVersion: string }, of: string) =>
    new Map(Object.entries(documented[`${image.kafkaVersion} ${of}`]!)),
}));

const folder = mkdtempSync(join(tmpdir(), 'upgrade-configuration-'));
afterAll(() => rmSync(folder, { recursive: true }));
const path = join(folder, 'server.properties');

const request: UpgradeRequest = { from: '3.9.2', to: '4.3.1', mode: 'kraft', maxOutageMs: 1_000 };
const environment = {
  image: { kafkaVersion: '3.9.2' },
  newImage: { kafkaVersion: '4.3.1' },
} as DockerDriver & { newImage: DockerDriver['image'] };
const say = vi.fn();
beforeEach(() => say.mockClear());

function check(text: string, topicConfig: Record<string, string> = {}) {
  // As Java reads it.
  writeFileSync(path, `# Schlüssel\n${text}`, 'latin1');
  const topics = [{ name: 'orders', partitions: 1, replicationFactor: 1, config: topicConfig }];
  return checkConfiguration(request, { brokerConfig: readBrokerConfigFile(path), topics }, environment, say);
}

test('finds the settings with which the new version does not start', async () => {
  const { configuration } = await check('log.segment.bytes=524288', { 'segment.bytes': '524288' });
  expect(listBlockers(configuration.preflight)).toEqual([
    'no broker starts with Kafka 4.3.1: log.segment.bytes=524288 is less than 1048576',
    'no broker starts with Kafka 4.3.1: segment.bytes=524288 is less than 1048576 (topic orders)',
  ]);
});

test('gives controllers the settings that take effect on them', async () => {
  const { settings } = await check('broker.session.timeout.ms=4000\nlog.segment.bytes=1048576');
  expect(settings.controller).toEqual({ 'broker.session.timeout.ms': '4000' });
});

test('says what it leaves out', async () => {
  const { configuration, topics } = await check('vendor.a=1\nlog.segment.bytes=1048576', { 'vendor.b': '1' });
  expect(say).toHaveBeenCalledWith(expect.stringMatching(/vendor\.a, vendor\.b, because/));
  expect(configuration).toMatchObject({ leftOut: ['vendor.a'], topics: { count: 1, leftOut: ['vendor.b'] } });
  expect(topics[0]!.config).toEqual({});
});

test('refuses values that no version accepts', async () => {
  await expect(check('log.segment.bytes=many')).rejects.toThrow(
    new UsageError('Kafka 3.9.2 rejects this setting: log.segment.bytes=many is not a whole number'),
  );
});

test('rehearses with the diff, and a go says so first', async () => {
  const { settings, edit, configuration } = await check(
    'num.partitions=2\nlog.message.timestamp.difference.max.ms=5000\nmetrics.jmx.whitelist=<pattern>\nvendor.a=1',
  );
  expect(settings.broker).toMatchObject({ 'log.message.timestamp.difference.max.ms': '5000' });
  // As in the runbook, the edit comes with the new version.
  expect(edit).toEqual({
    'log.message.timestamp.difference.max.ms': null,
    'log.message.timestamp.before.max.ms': '5000',
    'metrics.jmx.whitelist': null,
  });
  expect(configuration.settings?.withNewVersion).toMatchObject(edit);
  const rehearsal = evaluateRehearsal({ ...request, configuration }, literalUpgrade(), literalTimeline());
  const markdown = renderUpgradeMarkdown(rehearsal);
  expect(markdown).toMatch(/^# Go, .+\n\n.* only with the 2 changes .+## Not checked\n\n- vendor\.a/s);
  expect(markdown).toContain(
    '```diff\n@@ server.properties @@\n-log.message.timestamp.difference.max.ms=5000\n+',
  );
  expect(renderUpgradeHtml(rehearsal)).toContain('-metrics.jmx.whitelist=&lt;pattern&gt;');
});

test('neither the rehearsal nor the runbook makes an optional edit', async () => {
  const { settings, edit, configuration } = await check('offsets.commit.required.acks=-1');
  expect(settings.broker).toEqual({ 'offsets.commit.required.acks': '-1' });
  expect([edit, configuration.settings?.withNewVersion, configuration.preflight?.diff]).toEqual([{}, {}, []]);
  expect(configuration.preflight?.findings.filter(({ step }) => step)).toEqual([]);
  expect(configuration.preflight?.findings).toMatchObject([{ severity: 'optional', remedy: 'remove it' }]);
});

test('adds nothing to the verdict without files', async () => {
  const { configuration } = await checkConfiguration({ ...request, to: '4.2.2' }, {}, environment, say);
  expect(configuration.preflight).toBeUndefined();
});

test('the verdict and the runbook of a migration have the defaults for new topics', async () => {
  const migration = { from: '3.9.2', to: '3.9.2', mode: 'zk-to-kraft', maxOutageMs: 1_000 } as const;
  const brokerConfig = { path, settings: { 'num.partitions': '8', 'default.replication.factor': '5' } };
  const { configuration } = await checkConfiguration(migration, { brokerConfig }, environment, say);
  const values = 'num.partitions=8, default.replication.factor=5';
  expect(configuration.preflight?.findings).toMatchObject([{ remedy: expect.stringContaining(values) }]);
  expect(configuration.controllerSettings?.join(', ')).toBe(values);
});

test('a migration says that it had the log directories and the authorizer of the file', async () => {
  const migration = { from: '3.9.2', to: '3.9.2', mode: 'zk-to-kraft', maxOutageMs: 1_000 } as const;
  const settings = {
    'log.dirs': '/a,/b',
    'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
    'zookeeper.connect': 'zk.invalid:2181/kafka',
    'broker.id': '1',
  };
  const files = { brokerConfig: { path, settings } };
  const cluster = copyTraits(wantCluster([migration.mode], {}, {}), files, migration);
  const { configuration } = await checkConfiguration(migration, { ...files, cluster }, environment, say);
  expect(say).not.toHaveBeenCalled();
  expect(configuration).toMatchObject({ kept: 0, replaced: Object.keys(settings), leftOut: [] });
  expect(configuration.preflight?.notChecked[0]?.subject).toBe('the chroot path in zookeeper.connect');
  const rehearsal = evaluateRehearsal({ ...request, configuration }, literalUpgrade(), literalTimeline());
  expect(renderUpgradeMarkdown(rehearsal)).toContain(
    "To resemble your cluster, the test cluster had 2 log directories on each broker and Kafka's authorizer.",
  );
});

test('starts with an older metadata version of the file', () => {
  const cluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});
  const file = (metadataVersion: string) => ({
    path,
    settings: {},
    cluster: { metadataVersion, ignored: [] },
  });
  const older = addMetadataVersion(cluster, { brokerConfig: file('3.7-IV4') });
  expect(older.settings.cluster).toEqual({ metadataVersion: '3.7-IV4' });
  expect(listDifferences({ brokerConfig: file('3.7-IV4') }, older)).toEqual([]);
  expect(listDifferences({ brokerConfig: file('3.7-IV4') }, cluster)).toMatchObject([
    { reason: expect.stringContaining('3.7-IV4') },
  ]);
  expect(addMetadataVersion(cluster, { brokerConfig: file('4.0') })).toBe(cluster);
});
