import { NetworkError, ResponseError } from '@platformatic/kafka';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { listReplicas, toItems } from '../../../src/kafka/requests/compare-inventory.ts';
import { surveyCluster, takeInventory } from '../../../src/kafka/requests/describe-cluster.ts';
import type { Inventory } from '../../../src/model/cluster/description.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { apiKeys, type Contents, clusterOf, emptyCluster } from './fake-cluster.ts';
import { toInventory } from './written-inventory.ts';

vi.mock('../../../src/kafka/requests/features.ts');

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const fullCluster = (): Contents => ({
  topics: {
    orders: {
      replicas: [
        [1, 2],
        [2, 3],
      ],
      config: { 'retention.ms': '1000' },
    },
    __consumer_offsets: { replicas: [[3, 1]], config: { 'cleanup.policy': 'compact' } },
    'probe-7': { replicas: [[1]], config: {} },
  },
  brokerConfigs: { '': { 'log.retention.ms': '5' }, 3: { 'max.connections': '9' } },
  offsets: {
    idle: { orders: { 0: 4, 1: -1 }, 'probe-7': { 0: 1 } },
    busy: { orders: { 0: 100 } },
    empty: {},
  },
  acls: [
    {
      resourceType: 3,
      resourceName: 'g',
      resourcePatternType: 4,
      principal: 'User:b',
      host: '*',
      operation: 3,
      permissionType: 3,
    },
    {
      resourceType: 2,
      resourceName: 'orders',
      resourcePatternType: 3,
      principal: 'User:a',
      host: '10.0.0.1',
      operation: 2,
      permissionType: 2,
    },
  ],
  quotas: [
    {
      entity: [
        { entityType: 'user', entityName: 'u' },
        { entityType: 'client-id', entityName: null },
      ],
      values: [{ key: 'request_percentage', value: 12.5 }],
    },
  ],
  scram: [{ user: 'alice', credentialInfos: [{ mechanism: 1, iterations: 4096 }] }],
});

const errorOf = (apiKey: number, code: number) => new ResponseError(apiKey, 0, { '/': [code, null] }, {});

/** Replaces the first responses to one kind of request. */
function atFirst(key: number, times: number, otherwise: (nth: number) => unknown) {
  let count = 0;
  return (apiKey: number) => (apiKey === key && count++ < times ? otherwise(count) : undefined);
}

const selectKept = (inventory: Inventory) => ({
  ...inventory,
  topics: toItems(inventory.topics, listReplicas),
});

describe('takeInventory', () => {
  test('contains everything, and only configuration values set on the resource itself', async () => {
    const { admin } = clusterOf(fullCluster());
    expect(selectKept(await takeInventory(admin))).toEqual(
      selectKept(
        toInventory({
          topics: {
            orders: {
              id: 'id of orders',
              'partition 0': 'on 1,2',
              'partition 1': 'on 2,3',
              'retention.ms': '1000',
            },
            __consumer_offsets: {
              id: 'id of __consumer_offsets',
              'partition 0': 'on 3,1',
              'cleanup.policy': 'compact',
            },
            'probe-7': { id: 'id of probe-7', 'partition 0': 'on 1' },
          },
          brokerConfigs: {
            'all brokers': { 'log.retention.ms': '5' },
            'broker 3': { 'max.connections': '9' },
          },
          groups: {
            idle: { 'offset of orders-0': 4, 'offset of probe-7-0': 1 },
            busy: { 'offset of orders-0': 100 },
          },
          acls: [
            'User:a from host 10.0.0.1 DENY ALL on TOPIC orders (LITERAL)',
            'User:b from host * ALLOW READ on GROUP g (PREFIXED)',
          ],
          quotas: { 'client-id <default>, user u': { request_percentage: 12.5 } },
          scramUsers: { alice: { SCRAM_SHA_256: 4096 } },
        }),
      ),
    );
  });

  test('leaves out excluded groups and topics', async () => {
    const { admin } = clusterOf(fullCluster());
    const inventory = await takeInventory(admin, { withoutGroups: ['busy'], withoutTopics: ['probe-'] });
    expect(inventory.topics.map(({ name }) => name)).toEqual(['orders', '__consumer_offsets']);
    expect(inventory.groups).toEqual({ idle: [{ topic: 'orders', partition: 0, offset: 4 }] });
  });

  test('distinguishes a missing authorizer from no ACLs', async () => {
    const acls = async (contents: Contents) => (await takeInventory(clusterOf(contents).admin)).acls;
    expect(await acls(emptyCluster())).toEqual([]);
    expect(await acls({ ...emptyCluster(), acls: null })).toBe(null);
  });

  test('contains topics without a leader', async () => {
    const contents = fullCluster();
    contents.topics.orders!.hasLeader = false;
    expect(selectKept(await takeInventory(clusterOf(contents).admin))).toEqual(
      selectKept(await takeInventory(clusterOf(fullCluster()).admin)),
    );
  });

  test('requests the configurations of 100 topics at once', async () => {
    const topics = Array.from({ length: 250 }, (_, n) => [
      `t-${n}`,
      { replicas: [[1]], config: { n: `${n}` } },
    ]);
    const { admin, requests } = clusterOf(
      { ...emptyCluster(), topics: Object.fromEntries(topics) },
      { brokers: [1] },
    );
    const inventory = await takeInventory(admin);
    expect(inventory.topics[249]).toMatchObject({ name: 't-249', config: { n: '249' } });
    // Three for topics, one for the default of all brokers, one for the broker.
    expect(requests.filter(({ apiKey }) => apiKey === apiKeys.describeConfigs)).toHaveLength(5);
  });

  test('requests the offsets of 100 groups at once, from the broker that lists them', async () => {
    const groups = Array.from({ length: 250 }, (_, n) => [`g-${n}`, { orders: { 0: n } }]);
    const { admin, requests } = clusterOf({ ...emptyCluster(), offsets: Object.fromEntries(groups) });
    const inventory = await takeInventory(admin);
    expect(Object.keys(inventory.groups)).toHaveLength(250);
    expect(inventory.groups['g-249']).toEqual([{ topic: 'orders', partition: 0, offset: 249 }]);
    const count = (key: number) => requests.filter(({ apiKey }) => apiKey === key).length;
    expect([count(apiKeys.offsetFetch), count(apiKeys.findCoordinator)]).toEqual([3, 0]);
  });

  test('leaves out a group that may not be read, but not the rest of its batch', async () => {
    const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 4n }] }];
    const groups = [
      { groupId: 'busy', errorCode: 30, topics: [] },
      { groupId: 'idle', errorCode: 0, topics },
    ];
    const denied = new ResponseError(apiKeys.offsetFetch, 8, { '/groups/0': [30, null] }, { groups });
    const { admin } = clusterOf(fullCluster(), { intercept: atFirst(apiKeys.offsetFetch, 1, () => denied) });
    expect((await takeInventory(admin)).groups).toEqual({
      idle: [{ topic: 'orders', partition: 0, offset: 4 }],
    });
  });

  test('waits until the brokers agree', async () => {
    const stale = atFirst(apiKeys.describeAcls, 5, (nth) => (nth === 2 ? { resources: [] } : undefined));
    const { admin, requests } = clusterOf(fullCluster(), { intercept: stale });
    expect((await takeInventory(admin)).acls).toHaveLength(2);
    expect(requests.filter(({ apiKey }) => apiKey === apiKeys.describeAcls)).toHaveLength(6);
  });

  test('names two brokers that disagree', async () => {
    const { admin } = clusterOf(fullCluster(), {
      intercept: (apiKey, broker) =>
        apiKey === apiKeys.describeQuotas && broker === 3 ? { entries: [] } : undefined,
    });
    await expect(takeInventory(admin)).rejects.toThrow(
      'quotas cannot be listed: brokers 1 and 3 return different quotas',
    );
  });

  test.each([
    ['a coordinator that loads its log', apiKeys.listGroups, 14],
    ['a coordinator that loads its log during OffsetFetch', apiKeys.offsetFetch, 14],
    ['a coordinator that moved', apiKeys.offsetFetch, 16],
    ['a missing coordinator', apiKeys.offsetFetch, 15],
    ['a topic that was deleted meanwhile', apiKeys.describeConfigs, 3],
  ])('retries after %s', async (_, key, code) => {
    const { admin } = clusterOf(fullCluster(), { intercept: atFirst(key, 2, () => errorOf(key, code)) });
    expect(await takeInventory(admin)).toEqual(await takeInventory(clusterOf(fullCluster()).admin));
  });

  test('has no SCRAM users if the brokers do not support them', async () => {
    const unsupported = atFirst(apiKeys.describeScram, 99, () => errorOf(apiKeys.describeScram, 35));
    const { admin } = clusterOf(fullCluster(), { intercept: unsupported });
    expect((await takeInventory(admin)).scramUsers).toEqual({});
  });

  test('retries after lost connections', async () => {
    const lost = atFirst(apiKeys.describeScram, 2, () => new NetworkError('Connection closed'));
    const { admin } = clusterOf(fullCluster(), { intercept: lost });
    expect((await takeInventory(admin)).scramUsers).toEqual({ alice: { SCRAM_SHA_256: 4096 } });
  });

  test("throws Kafka's error if it refuses a request", async () => {
    const { admin, requests } = clusterOf(fullCluster(), {
      intercept: atFirst(apiKeys.describeAcls, 99, () => errorOf(apiKeys.describeAcls, 31)),
    });
    await expect(takeInventory(admin)).rejects.toThrow('ACLs cannot be listed: CLUSTER_AUTHORIZATION_FAILED');
    expect(requests.filter(({ apiKey }) => apiKey === apiKeys.describeAcls)).toHaveLength(3);
  });
});

test('a survey leaves out what the brokers refuse as an invalid request, and says so', async () => {
  const invalid = atFirst(apiKeys.describeAcls, 99, () => errorOf(apiKeys.describeAcls, 42));
  const { unsupported } = await surveyCluster(clusterOf(fullCluster(), { intercept: invalid }).admin);
  expect(unsupported.get('ACLs')).toBe('the brokers refuse the request with INVALID_REQUEST');
});
