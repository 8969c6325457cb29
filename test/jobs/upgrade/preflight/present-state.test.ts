import { expect, test } from 'vitest';
import type { Upgrade } from '../../../../src/jobs/upgrade/preflight/finding.ts';
import { inspectFiles } from '../../../../src/jobs/upgrade/preflight/inspect-setup.ts';
import { listUnknownState } from '../../../../src/jobs/upgrade/preflight/unknown-state.ts';
import { parseBrokerFile } from '../../../../src/kafka/setup/broker-file.ts';
import { type ClusterState, nameMetadataVersion } from '../../../../src/kafka/setup/cluster-state.ts';
import { readDescribedPartitions } from '../../../../src/kafka/setup/described-partitions.ts';
import type { CopyOrigin } from '../../../../src/kafka/setup/origin.ts';
import type { SetupFiles } from '../../../../src/kafka/setup/read-setup.ts';
import { getRelease, newestKafkaVersion } from '../../../../src/model/cluster/mode.ts';

/** The new version has no known bug. */
const upgrade: Upgrade = { from: '3.9.2', to: '4.4.1', mode: 'kraft' };
const patch: Upgrade = { from: '3.9.1', to: '3.9.2', mode: 'kraft' };
const migration: Upgrade = { ...upgrade, mode: 'zk-to-kraft' };

function fromStrimzi(status?: object, config = {}): SetupFiles {
  const resource = {
    apiVersion: 'kafka.strimzi.io/v1',
    kind: 'Kafka',
    metadata: { name: 'main', generation: 10 },
    spec: { kafka: { listeners: [{ name: 'plain', port: 9092, tls: false }], config } },
    status,
  };
  return { brokerConfig: { path: 'a.json', ...parseBrokerFile(JSON.stringify(resource), 'a.json') } };
}
const fromInit = (state?: ClusterState, cluster = {}): SetupFiles => ({
  brokerConfig: { path: 'server.properties', settings: {} },
  partitions: readDescribedPartitions('Topic: a Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2'),
  origin: { cluster, state } as CopyOrigin,
});
const report = (type: string, fields = {}) => ({ conditions: [{ type, status: 'True', ...fields }] });
const failed = report('Warning', { reason: 'MetadataUpdateFailed' });
const stuck = fromStrimzi({ ...failed, kafkaMetadataVersion: '3.8-IV0' });
const migrating = { settings: { 'zookeeper.metadata.migration.enable': 'true' } };
const controlPlane = { settings: { 'control.plane.listener.name': 'CONTROL' } };
const operator = { isPaused: false, isOutdated: false };

test.each<[string, string, SetupFiles, Upgrade?]>([
  ['a ready resource', '', fromStrimzi({ ...report('Ready'), observedGeneration: 10 })],
  ['a deprecated field', '', fromStrimzi(report('Warning', { reason: 'DeprecatedFields' }))],
  ['a pending change', 'required', fromStrimzi({ ...report('Ready'), observedGeneration: 9 })],
  ['a paused operator', 'required', fromStrimzi(report('ReconciliationPaused'))],
  ['a resource that is not ready', 'blocking', fromStrimzi(report('NotReady'))],
  [
    'a newer operator',
    'required',
    fromStrimzi(report('NotReady', { message: 'Unsupported Kafka.spec.kafka.version' })),
  ],
  ['a failed metadata update', 'blocking', stuck],
  ['a failed metadata update before a patch', 'required', stuck, patch],
  ['a refused downgrade', 'required', fromStrimzi({ ...failed, kafkaMetadataVersion: '3.9-IV0' })],
  ['an unfinished migration', 'blocking', fromStrimzi({ kafkaMetadataState: 'KRaftPostMigration' })],
  ['an old message format', 'required', fromStrimzi({}, { 'log.message.format.version': '3.4' }), migration],
  ['brokers in migration mode', 'blocking', fromInit(migrating, { mode: 'zk' })],
  ['a patch in migration mode', 'required', fromInit(migrating, { mode: 'zk' }), { ...patch, mode: 'zk' }],
  ['a leftover of a migration', 'required', fromInit(migrating, { mode: 'kraft' })],
  ['a migration that continues', '', fromInit(migrating, { mode: 'zk' }), migration],
  ['a setting that the copy lacks', 'required', fromInit(controlPlane), migration],
  ['a setting of the operator', '', fromInit({ ...controlPlane, operator }), migration],
  ['a removed broker', 'blocking', fromInit({ fencedBrokers: [7] })],
  ['a removed broker before a patch', 'optional', fromInit({ fencedBrokers: [7] }), patch],
  ['a restarting broker', 'required', fromInit({ fencedBrokers: [2] })],
  ['a reassignment', 'required', fromInit({ reassignedTopics: ['a'] })],
  ['an old metadata version', 'optional', fromInit({ features: { 'metadata.version': 19 } })],
  ['a metadata version before 3.3', 'optional,blocking', fromInit({ features: { 'metadata.version': 1 } })],
  ['the copies of an earlier init', '', fromInit()],
])('%s has the findings "%s"', (_, severities, files, change = upgrade) => {
  expect(
    inspectFiles(files, change)
      .map(({ severity }) => severity)
      .join(),
  ).toBe(severities);
});

test('finds reassignments in the output of kafka-topics.sh', () => {
  const partitions = readDescribedPartitions(`
    Topic: calm Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2 Adding Replicas: \tRemoving Replicas:
    Topic: grows Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1 Adding Replicas: 2\tRemoving Replicas:
    Topic: shrinks Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1 Adding Replicas: \tRemoving Replicas: 1`);
  expect(inspectFiles({ partitions }, upgrade)[0]!.problem).toContain('partitions of grows, shrinks are');
});

test('quotes the operator without secrets', () => {
  const files = fromStrimzi(report('NotReady', { message: 'invalid\npassword="hunter2"' }));
  expect(inspectFiles(files, upgrade)[0]!.problem).toMatch(/invalid password=(?!.*hunter2)/);
});

test('says which state is unknown', () => {
  const list = (files: SetupFiles, change = upgrade) =>
    listUnknownState(files, change)
      .map(({ subject }) => subject)
      .join('; ');
  expect(list(fromStrimzi(), patch)).toMatch(/^whether Strimzi is ready; .*operator supports[^;]*$/);
  expect(list(fromInit())).toMatch(/reassignments.*metadata version.*removed brokers.*unfinished migration/);
  expect(list(fromInit({}, { version: '3.9', security: 'SASL_SSL:SCRAM-SHA-256' }), migration)).toMatch(
    /znode.*run Kafka 3\.9\.2.*librdkafka/,
  );
  const features = { 'metadata.version': 25, 'group.version': 1 };
  const known = fromInit({ features, fencedBrokers: [], reassignedTopics: [] });
  expect(list(known, { ...upgrade, from: '4.0.2' })).toBe(
    "your controllers' configuration; enabling transaction.version; removed controllers that are still registered",
  );
});

test('names the metadata versions up to the newest release', () => {
  const names = Array.from({ length: 99 }, (_, level) =>
    nameMetadataVersion({ features: { 'metadata.version': level } }),
  );
  expect([7, 19, 25, 98].map((level) => names[level])).toEqual(['3.3-IV3', '3.7-IV4', '4.0-IV3', undefined]);
  expect(names).toContain(`${getRelease(newestKafkaVersion)}-IV0`);
});
