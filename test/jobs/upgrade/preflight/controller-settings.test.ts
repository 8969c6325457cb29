import { expect, test } from 'vitest';
import { checkControllerSettings } from '../../../../src/jobs/upgrade/preflight/controller-settings.ts';

const upgrade = { from: '3.9.2', to: '4.4.0', mode: 'kraft' } as const;
const settings = { 'default.replication.factor': '3', 'min.insync.replicas': '2' };
const file = (changes = {}) => ({
  brokerConfig: { path: 'server.properties', settings: { ...settings, ...changes } },
});

test('min.insync.replicas has to be set for all brokers, before Kafka takes it from the controllers', () => {
  expect(checkControllerSettings(file(), upgrade)).toMatchObject([
    {
      severity: 'required',
      remedy: 'set min.insync.replicas=2 as a cluster-wide dynamic default',
      step: 'features',
    },
  ]);
  const withTopics = { ...file({ 'default.replication.factor': '1' }), topics: [] };
  expect(checkControllerSettings(withTopics, upgrade)).toHaveLength(1);
});

const setDynamically = (scope: 'broker' | 'cluster') => ({
  brokerConfig: { ...file().brokerConfig, dynamic: { 'min.insync.replicas': scope } },
});

test.each(['kraft', 'kraft-combined'] as const)(
  'the dynamic value of single brokers is lost in %s',
  (mode) => {
    expect(checkControllerSettings(setDynamically('broker'), { ...upgrade, mode })).toHaveLength(1);
  },
);

test('if the last upgrade was not finalized, the value has to be set before anything else', () => {
  const findings = checkControllerSettings(file(), { ...upgrade, from: '4.1.2', oldMetadataVersion: '4.0' });
  expect(findings.map(({ severity, step }) => [severity, step])).toEqual([['required', undefined]]);
});

test.each([
  ['a cluster-wide default', setDynamically('cluster'), upgrade],
  ['no file', {}, upgrade],
  ['the default of 1', file({ 'min.insync.replicas': '1' }), upgrade],
  ['a value that needs another correction first', file({ 'min.insync.replicas': '3' }), upgrade],
  ['a cluster that has the feature', file(), { ...upgrade, from: '4.1.0' }],
  ['a version without the feature', file(), { ...upgrade, to: '4.0.0' }],
  ['combined nodes', file(), { ...upgrade, mode: 'kraft-combined' } as const],
  ['Strimzi', { brokerConfig: { ...file().brokerConfig, cluster: { ignored: [] } } }, upgrade],
])('asks for nothing with %s', (_, files, request) => {
  expect(checkControllerSettings(files, request)).toEqual([]);
});

test('a migration gives the value to the new controllers, so it needs no dynamic default', () => {
  expect(checkControllerSettings(file(), { ...upgrade, mode: 'zk-to-kraft' })).toMatchObject([
    {
      remedy: 'set default.replication.factor=3, min.insync.replicas=2 on the controllers',
      step: 'controllers',
    },
  ]);
});

test('names the certificates and logins that the controllers of a secured cluster need', () => {
  const secured = {
    'security.inter.broker.protocol': 'SSL',
    'zookeeper.set.acl': 'true',
    'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
  };
  expect(checkControllerSettings(file(secured), { ...upgrade, mode: 'zk-to-kraft' })[1]!.remedy).toBe(
    "give the controllers a certificate that the brokers trust, the brokers' identity in ZooKeeper, and a listener on which all nodes log in as a super user",
  );
});
