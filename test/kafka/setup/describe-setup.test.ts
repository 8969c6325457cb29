import { expect, test } from 'vitest';
import { fitBrokerConfig } from '../../../src/kafka/setup/broker-config.ts';
import { describeUserFiles, listDifferences } from '../../../src/kafka/setup/describe-setup.ts';
import { wantCluster } from '../../../src/model/cluster/wanted-cluster.ts';

const testCluster = wantCluster(['kraft'], { kafka: '3.9.2' }, {});

test("says where the test cluster differs from the user's cluster", () => {
  const file = {
    path: 'kafka.yaml',
    settings: { listeners: 'SASL_SSL://:9093', 'sasl.enabled.mechanisms': 'OAUTHBEARER' },
    cluster: { version: '3.8.1', mode: 'kraft-combined' as const, brokers: 5, ignored: ['log.dirs'] },
  };
  expect(listDifferences({ brokerConfig: file }, testCluster).map(({ subject }) => subject)).toEqual([
    'your own login (SASL_SSL:OAUTHBEARER)',
    'your Kafka version 3.8.1',
    expect.stringMatching(/combined.* mode/),
    'outages with 5 brokers',
  ]);
});

test('says nothing if they agree', () => {
  const cluster = { version: '3.9.2', mode: 'kraft' as const, brokers: 3, ignored: [] };
  expect(
    listDifferences({ brokerConfig: { path: 'kafka.yaml', settings: {}, cluster } }, testCluster),
  ).toEqual([]);
});

test("the brokers' session timeout is only assumed for separate controllers", () => {
  const settings = { 'broker.session.timeout.ms': '4000' };
  const files = { brokerConfig: { path: 'server.properties', settings } };
  expect(listDifferences(files, testCluster)).toMatchObject([
    { subject: 'broker.session.timeout.ms on your controllers' },
  ]);
  expect(listDifferences(files, { ...testCluster, settings: { controller: settings } })).toEqual([]);
  expect(listDifferences(files, { ...testCluster, modes: ['kraft-combined'] })).toEqual([]);
});

test('a dry run shows what was read, but no value that could be a secret', () => {
  const file = {
    path: 'server.properties',
    settings: {
      'num.io.threads': '16',
      'vendor.license': 's3cret',
      'node.id': '1',
      'ssl.key.password': 's3cret',
    },
  };
  const topics = [
    { name: 'clicks', partitions: 3, replicationFactor: 1, config: { 'retention.ms': '1000' } },
  ];
  expect(
    describeUserFiles({ brokerConfig: file, topics }, fitBrokerConfig(file.settings)).trim().split('\n'),
  ).toEqual([
    'The test cluster uses 2 broker settings from server.properties',
    '  num.io.threads=16',
    '  vendor.license=***',
    "  replaced by the test cluster's own values: node.id",
    '  ignored: ssl.key.password',
    '',
    '1 topic from --topics',
    '  clicks: 3 partitions, 1 replica, retention.ms=1000',
  ]);
});
