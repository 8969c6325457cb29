import { ResponseError } from '@platformatic/kafka';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { copiedPaths, copyCluster, describeCopiedCluster } from '../../../src/jobs/init/copy-cluster.ts';
import { type ReadCluster, readContents, readStrimzi } from '../../../src/jobs/init/read-cluster.ts';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { readTopics } from '../../../src/kafka/setup/topics-file.ts';
import { createTopology, findNodes, type Topology } from '../../../src/model/cluster/topology.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../kafka/requests/fake-cluster.ts';
import { describeTopic as topic } from '../../kafka/requests/written-inventory.ts';
import { printPools } from '../../session/risks/files.ts';

const topology: Topology = createTopology('kraft', { brokers: 3, controllers: 5, zookeepers: 0, zones: 3 });

function copy(cluster: Partial<ReadCluster>, clientSettings = {}) {
  const login = { mechanism: 'SCRAM-SHA-512', username: 'alice', password: 'secret' } as const;
  const usual = {
    id: 'a',
    release: '3.9',
    topology,
    access: { bootstrapServers: [], login },
    canSeeAllTopics: true,
  };
  const whole = { ...usual, brokerSettings: [{}], topics: [], ...cluster };
  const setup = copyCluster(whole, clientSettings);
  const read = (option: keyof typeof copiedPaths) =>
    setup.files.find(({ path }) => path === copiedPaths[option])?.text ?? '';
  return {
    ...setup,
    read,
    settings: parseBrokerFile(read('brokerConfig')).settings,
    said: [...setup.notes, ...describeCopiedCluster(whole).notChecked.map(({ subject }) => subject)].join(
      ' ',
    ),
  };
}

test('describes the cluster, and writes no empty files', () => {
  const { original, files, paths } = copy({ topics: [topic('__consumer_offsets', [[1, 2, 3]])] });
  expect(original).toEqual({
    version: '3.9',
    mode: 'kraft',
    brokers: 3,
    voters: 5,
    mostReplicas: 3,
    racks: ['a', 'b', 'c'],
    security: 'SASL_PLAINTEXT:SCRAM-SHA-512',
  });
  expect({ files, paths }).toEqual({ files: [], paths: {} });
});

test('copies behaviour, but no secrets, logins, key stores or hosts', () => {
  const kept = {
    'log.cleanup.policy': 'compact,delete',
    'inter.broker.protocol.version': '3.9-IV0',
    'metric.reporters': 'com.example.Reporter',
    'num.io.threads': '16',
  };
  const keys = ['advertised.listeners', 'broker.rack', 'ssl.keystore.location', 'super.users', 'vendor.key'];
  const hidden = {
    ...Object.fromEntries(keys.map((key) => [key, 'private'])),
    'max.connections.per.ip.overrides': 'private:5',
    'vendor.bootstrap.servers': 'private',
    'vendor.peer': '10.0.0.1',
  };
  const { settings, read } = copy(
    { brokerSettings: [{ ...kept, ...hidden }] },
    { 'producer.acks': '1', 'vendor.key': 'private', 'enable.ssl.certificate.verification': 'false' },
  );
  expect(settings).toEqual(kept);
  expect(read('brokerConfig')).toContain('broker.rack');
  expect(read('brokerConfig')).not.toContain('private');
  expect(read('clientConfig')).toBe('producer.acks=1\n');
});

test('where brokers differ, the most common value counts, which may be the default', () => {
  const { settings, said } = copy({
    brokerSettings: [
      { 'node.id': '1', 'num.io.threads': '4', 'num.partitions': '6' },
      { 'node.id': '2', 'num.io.threads': '16' },
      { 'node.id': '3', 'num.io.threads': '16' },
    ],
  });
  expect(settings).toEqual({ 'num.io.threads': '16' });
  expect(said).toContain('differ in num.io.threads, num.partitions.');
});

test('the real replicas of the internal topics replace the settings', () => {
  const { settings, said } = copy({
    brokerSettings: [{ 'offsets.topic.replication.factor': '3' }],
    topics: [
      topic('__consumer_offsets', [[1]]),
      topic('__transaction_state', [[1, 2]], { 'min.insync.replicas': '1' }),
    ],
  });
  expect(settings).toEqual({
    'offsets.topic.replication.factor': '1',
    'transaction.state.log.replication.factor': '2',
    'transaction.state.log.min.isr': '1',
  });
  expect(said).toContain('offsets.topic.replication.factor=1 instead of 3');
});

test('a broker that is down counts, and a reassignment does not', () => {
  const moving = topic(
    'orders',
    [
      [1, 2, 4],
      [1, 2],
    ],
    { 'leader.replication.throttled.replicas': '*' },
  );
  const { original, read } = copy({ topics: [moving] });
  expect(original.brokers).toBe(4);

  expect(readTopics(read('topics'))).toEqual([
    { name: 'orders', partitions: 2, replicationFactor: 2, config: {} },
  ]);
});

test('reads thousands of topics with few requests, none of which changes the cluster', async () => {
  const config = { 'cleanup.policy': 'compact,delete', 'retention.ms': '-1' };
  const topics = Object.fromEntries(
    Array.from({ length: 2_050 }, (_, i) => [`t${i}`, { replicas: [[1]], config }]),
  );
  const { admin, requests } = clusterOf({ ...emptyCluster(), topics });
  const copied = readTopics(copy(await readContents(admin, [1, 2, 3])).read('topics'));
  expect(copied).toHaveLength(2_050);
  expect(copied.at(-1)).toEqual({ name: 't999', partitions: 1, replicationFactor: 1, config });
  expect(requests.length).toBeLessThan(40);
  expect(new Set(requests.map(({ apiKey }) => apiKey))).toEqual(
    new Set([apiKeys.metadata, apiKeys.describeConfigs, apiKeys.offsetFetch]),
  );
});

test('reads static and dynamic broker settings, but no defaults', async () => {
  const ofAll = { name: 'of.all', value: '3', configSource: 3 };
  const configs = [
    ofAll,
    { name: 'of.broker', value: '2', configSource: 2 },
    { name: 'of.file', value: '4', configSource: 4 },
    { name: 'sensitive', value: null, configSource: 4 },
    { name: 'by.default', value: '5', configSource: 5 },
  ];
  const results = [
    { resourceName: '', configs: [ofAll] },
    { resourceName: '1', configs },
  ];
  const intercept = (apiKey: number) => (apiKey === apiKeys.describeConfigs ? { results } : undefined);
  const { brokerSettings } = await readContents(clusterOf(emptyCluster(), { intercept }).admin, [1]);
  expect(brokerSettings).toEqual([{ 'of.all': '3', 'of.broker': '2', 'of.file': '4' }]);
});

test('without DescribeConfigs permission, it copies the topics and says what is missing', async () => {
  const refusal = new ResponseError(32, 4, { '/': [31, null] }, { results: [{ errorCode: 29 }] });
  const { admin } = clusterOf(
    { ...emptyCluster(), topics: { orders: { replicas: [[1]], config: {} } } },
    { intercept: (apiKey) => (apiKey === apiKeys.describeConfigs ? refusal : undefined) },
  );
  const { paths, said } = copy(await readContents(admin, [1, 2, 3]));
  expect(paths).toEqual({ topics: copiedPaths.topics });
  expect(said).toMatch(/your broker settings.*the settings of orders/);
});

test('a login that may read only the settings of topics keeps their inherited min.insync.replicas', async () => {
  const configs = [{ name: 'min.insync.replicas', value: '2', configSource: 4 }];
  const results = [
    { resourceName: 'orders', errorCode: 0, configs },
    { resourceName: '', configs: [] },
  ];
  const { admin } = clusterOf(
    { ...emptyCluster(), topics: { orders: { replicas: [[1, 2]], config: {} } } },
    { intercept: (apiKey) => (apiKey === apiKeys.describeConfigs ? { results } : undefined) },
  );
  const { read } = copy(await readContents(admin, []));
  expect(readTopics(read('topics'))).toMatchObject([{ config: { 'min.insync.replicas': '2' } }]);
});

test("the version, the quorum and the storage come from Strimzi's resources", async () => {
  const resources = printPools([1, 'controller', 'ephemeral'], [3, 'broker', 'persistent-claim']);
  const [kafka, ...items] = parseAllDocuments(resources).map((each) => each.toJS());
  const run = async ([, what]: string[]) => JSON.stringify(what!.endsWith('/main') ? kafka : { items });
  const strimzi = await readStrimzi({ run } as never, 'main', () => {});
  const onlyBrokers = { ...topology, nodes: findNodes(topology, 'broker') };
  expect(copy({ strimzi, topology: onlyBrokers }).original).toMatchObject({ version: '4.4.0', voters: 1 });
  expect(strimzi?.pools).toMatchObject([{ isEphemeral: true }, { isEphemeral: false }]);
});
