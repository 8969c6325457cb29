/** Services that are not Apache Kafka. The fake cluster imitates only what is publicly known about them. */
import { ResponseError } from '@platformatic/kafka';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { keepComparable } from '../../../src/jobs/watch/comparable.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { describeConfig } from '../../../src/kafka/requests/configuration.ts';
import { surveyCluster } from '../../../src/kafka/requests/describe-cluster.ts';
import { findOtherService, findRelease } from '../../../src/kafka/requests/kafka-version.ts';
import { explainUnsupported } from '../../../src/kafka/requests/needed-requests.ts';
import { execute } from '../../entry/commands/execute.ts';
import { apiKeys, clusterOf, emptyCluster } from '../../kafka/requests/fake-cluster.ts';
import { fullOffer } from '../../kafka/requests/fake-connection.ts';
import { createFolder, readFolder } from './folder.ts';

vi.mock('../../../src/kafka/requests/admin.ts');
vi.mock(import('../../../src/drivers/attached/reach.ts'), async (load) => ({
  ...(await load()),
  requireReachable: async () => {},
}));

const offer = fullOffer
  .filter(({ apiKey }) => apiKey < 3 || Object.values(apiKeys).includes(apiKey))
  .filter(({ apiKey }) => apiKey !== apiKeys.describeCluster);

async function readAnswer(...args: string[]): Promise<string> {
  const { status, stdout, stderr } = await execute(args);
  expect(status, stderr).toBe(0);
  return stdout.replaceAll(/\s+/g, ' ');
}

function imitate({ clusterId = 'a', host = 'b', replicas = [1], hasSettings = true }) {
  const config = { 'redpanda.remote.write': 'true', 'retention.ms': '60000' };
  const partitions = [{ partitionIndex: 0, leaderId: 1, replicaNodes: replicas, isrNodes: replicas }];
  const intercept = (apiKey: number): unknown => {
    if (apiKey === apiKeys.describeConfigs && !hasSettings)
      return new ResponseError(apiKey, 4, { '/': [3, null] }, { results: [] });
    if (apiKey !== apiKeys.metadata) return undefined;
    const brokers = [{ nodeId: 1, host, port: 1 }];
    return { clusterId, controllerId: 1, brokers, topics: [{ name: 'orders', partitions }] };
  };
  const contents = { ...emptyCluster(), topics: { orders: { replicas: [replicas], config } } };
  const { admin } = clusterOf(contents, { brokers: [1], offer, intercept });
  return { ...admin, [Symbol.asyncDispose]: async () => {} };
}

test.each([
  ['Redpanda', { clusterId: 'redpanda.1f0e' }],
  ['Azure Event Hubs', { host: 'shop.servicebus.windows.net', replicas: [], hasSettings: false }],
  ['a Kafka-compatible service', { replicas: [] }],
  ['a Kafka-compatible service', {}],
])('init gives %s no Kafka version and no risks of Kafka', async (name, traits) => {
  vi.mocked(openAdmin).mockReturnValue(imitate(traits));
  const [home, folder] = [process.cwd(), createFolder()];
  process.chdir(folder);
  try {
    const prose = await readAnswer('init', 'kafka.invalid:9092');
    expect(prose).toContain(`Your cluster is ${name}`);
    expect(prose).toContain(`The risks of ${name} were not checked`);
    expect(prose).not.toMatch(/✓|✗|ZooKeeper|look like/);
    expect(await readAnswer('run', 'broker-crashes', '--dry-run')).toContain(`because it is ${name}`);
    expect(await execute(['upgrade', '--from', '4.3.2', '--to', '4.4.0', '--dry-run'])).toMatchObject({
      status: 64,
      stderr: expect.stringContaining(`your cluster is ${name}`),
    });
  } finally {
    process.chdir(home);
  }
  const files = readFolder(folder);
  expect(parse(files['kafka-chaos.yaml']!)).toMatchObject({ mode: 'kraft', brokers: 3 });
  expect(parse(files['kafka-chaos/origin.json']!).cluster).not.toHaveProperty('version');
  expect(files['kafka-chaos/topics.txt']).toMatch(/ReplicationFactor: 3\tConfigs: (retention.ms=60000)?\n$/);
});

test('a watch lists the broker settings and the versions of Event Hubs as not checked', async () => {
  const survey = await surveyCluster(imitate({ hasSettings: false }));
  expect(keepComparable(survey, survey).unsupported.map(({ subject }) => subject)).toEqual(
    expect.arrayContaining(['settings of brokers', 'whether all brokers run the same version']),
  );
});

test("with MSK Serverless's versions, a watch checks the team's groups, but runs no group of kafkajs", () => {
  const newer = fullOffer.map((api) => (api.apiKey === 9 ? { ...api, minVersion: 5, maxVersion: 7 } : api));
  expect(explainUnsupported(newer, 'groups')).toBeUndefined();
  expect(explainUnsupported(newer, 'ownGroup')).toContain('OffsetFetch');
  expect(explainUnsupported(fullOffer, 'ownGroup')).toBeUndefined();
});

test('a missing topic keeps its error', async () => {
  await expect(describeConfig(imitate({}), { topic: 'gone' })).rejects.toThrow('UNKNOWN_TOPIC_OR_PARTITION');
});

test.each([
  ['b1-x.c1.kafka-serverless.eu-west-1.amazonaws.com', 'Amazon MSK Serverless'],
  ['b0-pkc-x.eu-west-1.aws.confluent.cloud', 'Confluent Cloud'],
  ['b-1.shop.x.c2.kafka.eu-west-1.amazonaws.com', undefined],
  ['redpanda.example.com', undefined],
])('the broker %s belongs to %s', (host, name) => {
  expect(findOtherService({ clusterId: null, brokers: [{ host }] })).toBe(name);
});

test('only a broker with the requests of a Kafka controller has a release', () => {
  const withKey = (apiKey: number) => [...offer, fullOffer[apiKey]!];
  expect([findRelease(withKey(4)), findRelease(withKey(55))]).toEqual(['4.2', '4.2']);
  expect([findRelease(offer), findRelease(fullOffer, 'Confluent Cloud')]).toEqual(['unknown', 'unknown']);
});
