import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type BrokerFile, parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { findSecurity } from '../../../src/kafka/setup/broker-security.ts';

const read = (values: object | string): BrokerFile =>
  parseBrokerFile(typeof values === 'string' ? values : stringify(values), 'values.yaml');
const tag = (version: string): object => ({ image: { tag: `${version}-debian-12-r3` } });
const zookeeper = { enabled: true, replicaCount: 3 };

test.each<[object, object]>([
  [
    { extraConfig: 'num.partitions=3' },
    { mode: 'kraft-combined', brokers: 3, voters: 3, version: undefined },
  ],
  [
    { controller: { replicaCount: 1 }, replicaCount: 5 },
    { mode: 'kraft-combined', brokers: 1, voters: 1 },
  ],
  [
    { broker: { replicaCount: 2 }, ...tag('3.7.1') },
    { mode: 'kraft-combined', brokers: 5, voters: 3, version: '3.7.1' },
  ],
  [
    { controller: { controllerOnly: true }, broker: { replicaCount: 4 } },
    { mode: 'kraft', brokers: 4, voters: 3 },
  ],
  [
    { kraft: { enabled: false }, zookeeper, controller: { replicaCount: 0 }, broker: { replicaCount: 2 } },
    { mode: 'zk', brokers: 2, voters: 3 },
  ],
  [
    { replicaCount: 2, zookeeper },
    { mode: 'zk', brokers: 2, voters: 3 },
  ],
  [
    { replicaCount: 2, externalZookeeper: { servers: ['a', 'b', 'c'] } },
    { mode: 'zk', brokers: 2, voters: 3 },
  ],
  [
    { replicaCount: 3, numPartitions: 3, ...tag('3.5.1') },
    { mode: 'kraft-combined', brokers: 3, voters: 3 },
  ],
  [
    { replicaCount: 3, numPartitions: 3, ...tag('3.3.1') },
    { mode: 'zk', brokers: 3, voters: 1 },
  ],
  [{ kafka: { controller: { replicaCount: 5 } }, shop: { replicaCount: 2 } }, { brokers: 5 }],
  [{ kind: 'HelmRelease', spec: { values: { controller: { replicaCount: 1 } } } }, { brokers: 1 }],
])('%j deploys %j', (values, expected) => {
  expect(read(values).deployment).toMatchObject(expected);
});

const variable = { extraEnvVars: [{ name: 'KAFKA_CFG_NUM_PARTITIONS', value: '7' }] };

test.each<[object, string | undefined]>([
  [{ numPartitions: 2, zookeeper }, '2'],
  [{ numPartitions: 2, zookeeper, ...variable }, '7'],
  [{ numPartitions: 2, controller: {} }, undefined],
  [{ controller: {}, ...variable }, undefined],
  [{ extraConfig: 'num.partitions=3', controller: { extraConfig: 'num.partitions=4' } }, '4'],
  [{ extraConfigYaml: { 'num.partitions': 5 }, controller: { extraConfig: 'num.partitions=4' } }, '5'],
  [{ extraConfig: 'num.partitions=3', ...tag('4.0.0') }, undefined],
  [{ extraConfig: 'num.partitions=3', controller: { overrideConfiguration: { 'num.partitions': 6 } } }, '6'],
  [{ extraConfig: 'num.partitions=3', secretConfig: 'num.partitions=8' }, '8'],
  [{ extraConfig: 'num.partitions=3', existingConfigmap: 'ours' }, undefined],
])('%j gives num.partitions=%s', (values, expected) => {
  expect(read(values).settings['num.partitions']).toBe(expected);
});

test('the chart up to version 23 has defaults of its own, and no login', () => {
  const { settings } = read({ zookeeper, logRetentionBytes: '_5000000000' });
  expect(settings).toMatchObject({
    'log.retention.bytes': '5000000000',
    'delete.topic.enable': 'false',
    'offsets.topic.replication.factor': '1',
  });
  expect(findSecurity(settings)).toBeUndefined();
});

test("later versions have Kafka's defaults, and a login", () => {
  const { settings } = read({ controller: {} });
  expect(settings['offsets.topic.replication.factor']).toBeUndefined();
  expect(findSecurity(settings)).toMatch(/^SASL_PLAINTEXT:/);
});

test('version 32 replaces the voters with bootstrap servers, unless kraftVersion is 0', () => {
  const listQuorumKeys = (values: object): string[] =>
    Object.keys(read({ controller: {}, ...values }).settings).filter((key) => key.includes('.quorum.'));
  expect(listQuorumKeys(tag('3.9.0'))).toEqual(['controller.quorum.voters']);
  expect(listQuorumKeys(tag('4.0.0'))).toEqual(['controller.quorum.bootstrap.servers']);
  expect(listQuorumKeys({ kraftVersion: 0 })).toEqual(['controller.quorum.voters']);
  expect(listQuorumKeys({ kraft: { enabled: true } })).toEqual([]);
});

test('each pod has its id, its storage and its stop timeout', () => {
  const { deployment, stopTimeout } = read({
    controller: { replicaCount: 1, controllerOnly: true },
    broker: { replicaCount: 1, terminationGracePeriodSeconds: 300, persistence: { enabled: false } },
  });
  expect(deployment?.nodes).toMatchObject([
    {
      name: 'controller-0',
      isEphemeral: false,
      settings: { 'node.id': '0', listeners: 'CONTROLLER://:9093' },
    },
    { name: 'broker-0', isEphemeral: true, settings: { 'node.id': '100', 'process.roles': 'broker' } },
  ]);
  expect(stopTimeout).toEqual({ ms: 300_000, field: 'terminationGracePeriodSeconds', isDefault: false });
});

test.each([{ replicaCount: 3, numPartitions: 3 }, { auth: { clientProtocol: 'plaintext' } }])(
  '%j deploys another cluster with each version of the chart',
  (values) => expect(() => read(values)).toThrow(/helm get values/),
);

test('an unknown protocol is refused', () => {
  expect(() => read({ listeners: { client: { protocol: 'TLS' } } })).toThrow(
    /line 3: listeners.client.protocol/,
  );
});

test('a template is refused only in a setting', () => {
  const text = 'controller:\n  podLabels:\n    team: "{{ .Release.Name }}"\n';
  expect(read(text).deployment?.brokers).toBe(3);
  expect(() => read(`${text}extraConfig: "num.partitions={{ .Values.n }}"`)).toThrow(/template/);
});

test.each([
  { replicas: 3, zookeeper },
  { image: { repository: 'bitnami/postgresql' }, tls: {}, extraConfig: 'a.b=1' },
  { replicaCount: 3, persistence: { size: '8Gi' } },
])('%j is not known to be of this chart', (values) => {
  expect(() => read(values)).toThrow(/without a Kafka resource/);
});
