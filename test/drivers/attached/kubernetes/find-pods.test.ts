import { expect, test } from 'vitest';
import type { FoundCluster, FoundNode } from '../../../../src/drivers/attached/discover.ts';
import { matchPods } from '../../../../src/drivers/attached/kubernetes/find-pods.ts';
import type { Inspection } from '../../../../src/drivers/attached/kubernetes/inspect-pod.ts';
import { createInspection, createPod } from './pods.ts';

const broker = (host: string): FoundNode => ({ id: 0, roles: ['broker'], host, ports: { client: 9092 } });
const withTopic = [{ id: 'aa', brokers: new Set([0]) }];

/** @param disks by `pod/container`; a pod without Kafka has none */
async function match(
  nodes: FoundNode[],
  disks: Record<string, Partial<Inspection> | undefined>,
  { topics = withTopic, pods = Object.keys(disks).map((place) => createPod(place.split('/')[0]!)) } = {},
) {
  const inspected: string[] = [];
  const cluster = { id: 'shop', nodes, topics } as unknown as FoundCluster;
  const found = await matchPods(pods, 'staging', cluster, async ({ name, container }) => {
    inspected.push(`${name}/${container}`);
    const disk = disks[`${name}/${container}`];
    return disk && createInspection(disk);
  });
  return { found: [...found.values()].map(({ name, container }) => `${name}/${container}`), inspected };
}

test.each(['shop-0.shop', 'shop-0.shop.staging.svc', 'shop-0.shop.staging.svc.cluster.local'])(
  'only the pod with the name %s is looked into',
  async (host) => {
    const disks = { 'shop-0/kafka': {}, 'shop-01/kafka': {}, 'billing-0/kafka': {} };
    expect(await match([broker(host)], disks)).toEqual({
      found: ['shop-0/kafka'],
      inspected: ['shop-0/kafka'],
    });
  },
);

test.each<[string, Partial<Inspection> | undefined]>([
  ['another cluster id', { clusterId: 'billing' }],
  ['another node id', { nodeId: 1 }],
  ['the same ids, but other topics', { topicIds: ['bb'] }],
  ['the same ids, but no topics', { topicIds: [] }],
  ['no Kafka', undefined],
])('a pod with the right name and %s is not the node', async (_, disk) => {
  expect((await match([broker('shop-0.shop')], { 'shop-0/kafka': disk })).found).toEqual([]);
});

test('an empty cluster is not taken for a copy of it that has topics', async () => {
  const find = async (topicIds: string[]) =>
    (await match([broker('shop-0.shop')], { 'shop-0/kafka': { topicIds } }, { topics: [] })).found;
  expect(await find(['bb'])).toEqual([]);
  expect(await find([])).toEqual(['shop-0/kafka']);
});

test('without a name, the topics tell a broker from its copy, and a pod without the port is left alone', async () => {
  const pods = [
    createPod('copy-0'),
    createPod('shop-0'),
    createPod('web-0', { containers: [{ name: 'web' }] }),
  ];
  const disks = { 'copy-0/kafka': { topicIds: ['bb'] }, 'shop-0/kafka': {} };
  expect(await match([broker('kafka.example')], disks, { pods })).toEqual({
    found: ['shop-0/kafka'],
    inspected: ['copy-0/kafka', 'shop-0/kafka'],
  });
});

test('two empty copies are refused', async () => {
  const disks = { 'copy-0/kafka': { topicIds: [] }, 'shop-0/kafka': { topicIds: [] } };
  await expect(match([broker('kafka.example')], disks, { topics: [] })).rejects.toThrow(
    'broker 0 could be running in any of these pods: copy-0 and shop-0',
  );
});

test('the controller of a copy is not matched when its brokers are not', async () => {
  const controller: FoundNode = { id: 1, roles: ['controller'], host: 'quorum-1.quorum', ports: {} };
  const find = async (topicIds: string[]) => {
    const disks = { 'shop-0/kafka': { topicIds }, 'quorum-1/kafka': { nodeId: 1, topicIds: [] } };
    return (await match([broker('shop-0.shop'), controller], disks)).found;
  };
  expect(await find(['bb'])).toEqual([]);
  expect(await find(['aa'])).toEqual(['shop-0/kafka', 'quorum-1/kafka']);
});

test('Kafka is found behind a sidecar, whatever its container is called', async () => {
  const pods = [createPod('shop-0', { containers: [{ name: 'proxy' }, { name: 'broker' }] })];
  expect((await match([broker('shop-0.shop')], { 'shop-0/broker': {} }, { pods })).found).toEqual([
    'shop-0/broker',
  ]);
});
