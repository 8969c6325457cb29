import { describe, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { fitBrokerConfig } from '../../../src/kafka/setup/broker-config.ts';
import { parseBrokerFile } from '../../../src/kafka/setup/broker-file.ts';
import { readTopics } from '../../../src/kafka/setup/topics-file.ts';

const resource = (kind: string, name: string, spec: object, cluster = 'shop') => ({
  apiVersion: 'kafka.strimzi.io/v1',
  kind,
  metadata: { name, labels: { 'strimzi.io/cluster': cluster } },
  spec,
});
const listener = (tls: boolean, authentication?: object) => ({
  name: 'apps',
  port: tls ? 9093 : 9092,
  tls,
  authentication,
});
const kafka = (fields: object, name = 'shop') =>
  resource('Kafka', name, { kafka: { listeners: [listener(false)], ...fields } });
const manifests = (...resources: object[]) => resources.map((each) => `---\n${stringify(each)}`).join('');

const asList = (items: object[]) => ({
  apiVersion: 'v1',
  kind: 'List',
  items: items.map((item) => {
    const { metadata } = item as { metadata?: object };
    const managedFields = [{ fieldsV1: { 'f:spec': { '.': {}, 'k:{"port":9092}': {} } } }];
    return { ...item, metadata: { ...metadata, managedFields }, status: { conditions: [{ type: 'Ready' }] } };
  }),
});
const forms = [
  ['manifests', (items: object[]) => `${manifests(...items)}---\n# Source: empty.yaml\n`],
  ['kubectl get -o yaml', (items: object[]) => stringify(asList(items))],
  ['kubectl get -o json', (items: object[]) => JSON.stringify(asList(items), null, 4)],
] as const;

const scram = { type: 'scram-sha-512' };
const shop = [
  { apiVersion: 'v1', kind: 'ConfigMap', data: { 'other.properties': 'Topic: a\nnum.io.threads=99\n' } },
  resource('KafkaNodePool', 'small', { replicas: 3, roles: ['controller'] }),
  resource('KafkaNodePool', 'a', { replicas: 2, roles: ['broker'] }),
  resource('KafkaNodePool', 'b', { replicas: 3, roles: ['broker'] }),
  resource('KafkaNodePool', 'c', { replicas: 9, roles: ['broker'] }, 'other'),
  kafka({
    version: '3.9.2',
    listeners: [listener(false), listener(true, scram)],
    authorization: { type: 'simple' },
    config: {
      'min.insync.replicas': 2,
      'auto.create.topics.enable': false,
      'controller.quorum.request.timeout.ms': 1,
    },
  }),
  resource('KafkaTopic', 'orders', { partitions: 6, replicas: 3, config: { 'segment.bytes': null } }),
  resource('KafkaTopic', 'clicks-v2', {
    topicName: 'Clicks_V2',
    partitions: 3,
    replicas: 1,
    config: { 'retention.ms': -1, preallocate: true, 'cleanup.policy': ['compact', 'delete'] },
  }),
  resource('KafkaTopic', 'offsets', { topicName: '__consumer_offsets', partitions: 50, replicas: 3 }),
];

describe('a Kafka resource', () => {
  test.each(forms)('is read from %s', (_, format) => {
    const { settings, cluster } = parseBrokerFile(format(shop));
    const { kept, security, replaced } = fitBrokerConfig(settings);
    expect(kept).toEqual({
      'min.insync.replicas': '2',
      'auto.create.topics.enable': 'false',
    });
    expect(security).toBe('SASL_SSL:SCRAM-SHA-512');
    expect(replaced).toContain('authorizer.class.name');
    expect(cluster).toMatchObject({
      name: 'shop',
      version: '3.9.2',
      mode: 'kraft',
      brokers: 5,
      ignored: ['controller.quorum.request.timeout.ms'],
    });
  });

  test.each([
    ['3.9.2', undefined],
    ['4.0.0', '6000'],
    [undefined, '6000'],
  ])('keeps the broker session unless every operator for Kafka %s ignores it', (version, kept) => {
    const name = 'broker.session.timeout.ms';
    const { settings, cluster } = parseBrokerFile(manifests(kafka({ version, config: { [name]: 6000 } })));
    expect(settings[name]).toBe(kept);
    expect(cluster!.ignored).toEqual(kept ? [] : [name]);
  });

  test.each([
    [listener(false), undefined],
    [listener(true), 'SSL'],
    [listener(true, { type: 'tls' }), 'SSL'],
    [listener(false, scram), 'SASL_PLAINTEXT:SCRAM-SHA-512'],
    [listener(true, { type: 'oauth', enablePlain: true }), 'SASL_SSL:PLAIN'],
    [
      listener(true, { type: 'custom', sasl: true, listenerConfig: { 'sasl.enabled.mechanisms': 'PLAIN' } }),
      'SASL_SSL:PLAIN',
    ],
  ])('has the security of the listener %j', (only, security) => {
    const { settings } = parseBrokerFile(manifests(kafka({ listeners: [only] })));
    expect(fitBrokerConfig(settings).security).toBe(security);
  });

  test('keeps both the TLS of one listener and the login of another', () => {
    const { settings, notes } = parseBrokerFile(
      manifests(kafka({ listeners: [listener(true), listener(false, scram)] })),
    );
    expect(fitBrokerConfig(settings).security).toBe('SASL_SSL:SCRAM-SHA-512');
    expect(notes).toEqual([expect.stringContaining('only one protocol, which is SASL_SSL:SCRAM-SHA-512')]);
  });

  test('has the metadata version of its status, or else of its spec', () => {
    const read = (metadataVersion: string, status = {}) =>
      parseBrokerFile(manifests({ ...kafka({ metadataVersion }), status })).cluster?.metadataVersion;
    expect(read('3.7-IV4')).toBe('3.7-IV4');
    expect(read('4.0', { kafkaMetadataVersion: '3.8-IV0' })).toBe('3.8-IV0');
  });

  test('can have ZooKeeper instead of node pools', () => {
    const old = resource('Kafka', 'shop', { ...kafka({ replicas: 4 }).spec, zookeeper: { replicas: 3 } });
    expect(parseBrokerFile(manifests(old)).cluster).toMatchObject({ mode: 'zk', brokers: 4 });
  });

  test.each([
    [
      'the values of an unknown Helm chart',
      'cluster:\n  client:\n    protocol: SSL\n',
      /without a Kafka resource of Strimzi/,
    ],
    [
      'the resource of another operator',
      manifests({ ...kafka({}), apiVersion: 'platform.confluent.io/v1beta1' }),
      /reads only the Kafka resources of Strimzi/,
    ],
    ['two clusters', manifests(kafka({}), kafka({}, 'test')), /several Kafka resources \(shop, test\)/],
    ['a patch', manifests(kafka({ listeners: undefined })), /^line \d+: spec.kafka.listeners: is missing$/],
    [
      'nested settings',
      manifests(kafka({ config: { log: { retention: 1 } } })),
      /config.log: must be a single value/,
    ],
    ['a template', manifests(kafka({ config: { 'num.io.threads': '{{ threads }}' } })), /this is a template/],
  ])('is refused: %s', (_, text, message) => {
    expect(() => parseBrokerFile(text)).toThrow(message);
  });
});

describe('KafkaTopic resources', () => {
  test.each(forms)('are read from %s', (_, format) => {
    expect(readTopics(format(shop))).toEqual([
      { name: 'orders', partitions: 6, replicationFactor: 3, config: {} },
      {
        name: 'Clicks_V2',
        partitions: 3,
        replicationFactor: 1,
        config: { 'retention.ms': '-1', preallocate: 'true', 'cleanup.policy': 'compact,delete' },
      },
    ]);
  });

  test("use the brokers' defaults, and never guess them", () => {
    const text = manifests(resource('KafkaTopic', 'a', { partitions: 2 }));
    expect(readTopics(text, { 'default.replication.factor': '3' })).toMatchObject([
      { partitions: 2, replicationFactor: 3 },
    ]);
    expect(readTopics(text, {})).toMatchObject([{ replicationFactor: 1 }]);
    expect(() => readTopics(text)).toThrow(/^line 2: topic a has no spec.replicas.*--broker-config$/);
  });

  const topic = (name: string, fields = {}, cluster?: string) =>
    resource('KafkaTopic', name, { partitions: 1, replicas: 1, ...fields }, cluster);

  test('of other clusters are left out, even if they are not valid', () => {
    const topics = [topic('a'), topic('a', { replicas: 0 }, 'test'), topic('b', {}, '')];
    const own = [{ name: 'a' }, { name: 'b' }];
    const say = vi.fn();
    expect(readTopics(manifests(...topics), {}, { cluster: 'shop', say })).toMatchObject(own);
    expect(say.mock.calls).toEqual([
      ['ignoring 1 KafkaTopic resource of test, because your cluster is shop'],
    ]);
    expect(readTopics(manifests(kafka({}), ...topics))).toMatchObject(own);
  });

  test('are not expected because a comment mentions them', () => {
    const text = '- {name: a, partitions: 1, replicationFactor: 1} # from kafka.strimzi.io/v1';
    expect(readTopics(text)).toMatchObject([{ name: 'a' }]);
  });

  test.each([
    [manifests(topic('a'), topic('b', { replicas: 0 })), /^line 20: spec.replicas: must be a whole number/],
    [manifests(topic('a', { configs: {} })), /spec: has an unknown field "configs"/],
    [manifests(topic('a'), topic('b', { topicName: 'a' })), /topic a is already defined on line 2/],
    [manifests(topic('a'), topic('b', {}, 'test')), /topics of several clusters \(shop, test\)/],
    [manifests({ ...topic('a'), config: {} }), /config: belongs under spec;/],
    [manifests(topic('a'), { ...topic('b'), kind: 'Kafkatopic' }), /^line 13: kind: must be/],
    [
      manifests({ ...topic('a'), status: { conditions: [{ type: 'Ready', status: 'False' }] } }),
      /topic a is not ready/,
    ],
    [manifests(kafka({})), /the file contains no topics; omit --topics, or .*cluster=shop/],
    [manifests(kafka({}), topic('a', {}, 'test')), /no topics of the cluster shop, only of test;/],
  ])('are refused: %#', (text, message) => {
    expect(() => readTopics(text)).toThrow(message);
  });
});
