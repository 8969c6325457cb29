import { describe, expect, test } from 'vitest';
import { matchRequestedSettings } from '../../../src/drivers/attached/kubernetes/strimzi/intentions.ts';
import { compareDescriptions } from '../../../src/jobs/watch/differences.ts';
import { addReassignments } from '../../../src/kafka/requests/describe-cluster.ts';
import type { ClusterDescription } from '../../../src/model/cluster/description.ts';
import { createState } from '../../drivers/attached/kubernetes/strimzi-state.ts';
import { toInventory, type WrittenInventory, writeAcl } from '../../kafka/requests/written-inventory.ts';

const orders = { id: 'a', 'partition 0': 'on 1,2,3', 'retention.ms': '1000' };
const inventory: WrittenInventory = {
  topics: { orders },
  brokerConfigs: {},
  groups: { billing: { 'offset of orders-0': 50 } },
  acls: [writeAcl('a')],
  quotas: {},
  scramUsers: {},
};
const brokers = (...releases: string[]) =>
  new Map(releases.map((release, i) => [i + 1, { release, settings: { 'log.retention.hours': '720' } }]));
const before: ClusterDescription = {
  ...toInventory(inventory),
  denied: [],
  unsupported: new Map(),
  idleGroups: ['billing'],
  features: new Map([['metadata.version', 21]]),
  brokers: brokers('3.9', '3.9'),
};
const compare = (
  content: Partial<WrittenInventory>,
  others: Partial<ClusterDescription> = {},
  allowed: string[] = [],
) => {
  const after = { ...before, ...toInventory({ ...inventory, ...content }), ...others };
  const { differences, changed } = compareDescriptions(before, after, allowed);
  return { differences, changed };
};

describe('counts against a change', () => {
  test.each<[string, Partial<WrittenInventory>]>([
    ['topic orders is missing', { topics: {} }],
    ['topic orders was deleted and created again', { topics: { orders: { ...orders, id: 'b' } } }],
    ['topic orders: retention.ms is 5, was 1000', { topics: { orders: { ...orders, 'retention.ms': '5' } } }],
    [
      'topic orders: replication factor is 2, was 3',
      { topics: { orders: { ...orders, 'partition 0': 'on 1,2' } } },
    ],
    ['group billing: offset of orders-0 is 7, was 50', { groups: { billing: { 'offset of orders-0': 7 } } }],
    [
      'topic orders: cleanup.policy is compact, was missing',
      { topics: { orders: { ...orders, 'cleanup.policy': 'compact' } } },
    ],
    [
      'the quota of user a: producer_byte_rate is 1, was missing',
      { quotas: { 'user a': { producer_byte_rate: 1 } } },
    ],
    ['group billing is missing', { groups: {} }],
    [`ACL ${writeAcl('a')} is missing`, { acls: [] }],
    [`ACL ${writeAcl('a', 'DENY READ')} was added`, { acls: [writeAcl('a', 'DENY READ'), writeAcl('a')] }],
    [
      'the configuration of all brokers: min.insync.replicas is 3, was missing',
      { brokerConfigs: { 'all brokers': { 'min.insync.replicas': '3' } } },
    ],
  ])('%s', (text, content) => {
    expect(compare(content).differences).toEqual([text]);
  });

  test('an authorizer that is gone', () => {
    expect(compare({ acls: null }).differences).toContain('the authorizer is missing');
  });

  test('a broker that a script has skipped, unless that is allowed', () => {
    const text = 'the brokers have different versions: 4.3 on broker-1 and 3.9 on broker-2';
    const mixed = { brokers: brokers('4.3', '3.9') };
    expect(compare({}, mixed)).toEqual({ differences: [text], changed: [] });
    expect(compare({}, mixed, ['versions'])).toEqual({ differences: [], changed: [text] });
  });

  test('--allow takes patterns, which match names and not the words around them', () => {
    expect(compare({ topics: {} }, {}, ['ord*']).differences).toEqual([]);
    expect(compare({ topics: {} }, {}, ['t*', 'm*']).differences).toEqual(['topic orders is missing']);
    const topics = { orders: { ...orders, 'retention.ms': '5' } };
    expect(compare({ topics }, {}, ['retention.*']).differences).toEqual([]);
  });

  test.each<[string, Partial<WrittenInventory>, Partial<ClusterDescription>?]>([
    ['a', { acls: [] }],
    ['ACL', { acls: [] }],
    ['authorizer', { acls: null }],
    ['shop', { quotas: { 'client-id shop, user a': { producer_byte_rate: 1 } } }],
    ['quota', { quotas: { 'user a': { producer_byte_rate: 1 } } }],
    ['orders-0', { groups: { billing: { 'offset of orders-0': 7 } } }],
    ['replication', { topics: { orders: { ...orders, 'partition 0': 'on 1,2' } } }],
    ['compact', { topics: { orders: { ...orders, 'cleanup.policy': 'compact' } } }],
    ['deleted', { topics: { orders: { ...orders, id: 'b' } } }],
    ['missing', { groups: {} }],
    ['quotas', {}, { denied: ['quotas'] }],
    ['broker-1', {}, { brokers: brokers('4.3', '3.9') }],
  ])('--allow takes the term %s, but no other word of the message', (term, content, others = {}) => {
    const count = (...allowed: string[]) => compare(content, others, allowed).differences.length;
    expect(count(term)).toBe(count() - 1);
    expect(count('the', 'is', 'was', 'longer')).toBe(count());
  });

  test('--allow takes whole names', () => {
    expect(compare({ topics: {} }, {}, ['order']).differences).toHaveLength(1);
    expect(compare({ topics: {} }, {}, ['orders']).differences).toEqual([]);
    expect(compare({ topics: {}, groups: {} }, {}, ['orders']).differences).toEqual([]);
  });
});

describe('only lists', () => {
  test('nothing of groups that read on', () => {
    const groups = { billing: { 'offset of orders-0': 90, 'offset of orders-1': 3 } };
    expect(compare({ groups })).toEqual({ differences: [], changed: [] });
  });

  test('an idle group that has expired beside others', () => {
    const busy = { busy: { 'offset of orders-0': 1 } };
    const withGroups = (groups: WrittenInventory['groups']) => ({
      ...before,
      ...toInventory({ ...inventory, groups }),
    });
    const first = withGroups({ ...inventory.groups, ...busy });
    expect(compareDescriptions(first, withGroups(busy), [], ['billing'])).toMatchObject({
      differences: [],
      changed: ['group billing is missing'],
    });
    expect(compareDescriptions(first, withGroups(busy), []).differences).toEqual([
      'group billing is missing',
    ]);
  });

  test('what is new, and replicas that moved', () => {
    const topics = {
      orders: { ...orders, 'partition 0': 'on 4,2,3', 'partition 1': 'on 1,2,3' },
      constructor: orders,
    };
    expect(compare({ topics })).toEqual({
      differences: [],
      changed: [
        'topic orders: partitions is 2, was 1',
        'replicas of 1 partition moved',
        'topic constructor was added',
      ],
    });
  });

  test('the end of a throttled reassignment', () => {
    const moving = { ...orders, 'partition 0': 'on 4,1,2,3', 'leader.replication.throttled.replicas': '0:1' };
    const brokerConfigs = { 'broker 1': { 'leader.replication.throttled.rate': '1024' } };
    const first = {
      ...before,
      brokerConfigs,
      topics: addReassignments(toInventory({ ...inventory, topics: { orders: moving } }).topics, [
        {
          topic: 'orders',
          index: 0,
          replicas: ['1', '2', '3'],
          reassignment: { adding: ['3'], removing: ['4'] },
        },
      ]),
    };
    const { differences, incidental } = compareDescriptions(first, before, []);
    expect(differences).toEqual([]);
    expect(incidental).toEqual(['a reassignment of 1 partition that began before the watch has ended']);
  });

  test('the min.insync.replicas that Kafka moves when it enables eligible leader replicas', () => {
    const withMinimum = (owner: string, level: number) => ({
      ...before,
      ...toInventory({ ...inventory, brokerConfigs: { [owner]: { 'min.insync.replicas': '2' } } }),
      features: new Map([['eligible.leader.replicas.version', level]]),
    });
    expect(
      compareDescriptions(withMinimum('broker 1', 0), withMinimum('all brokers', 1), []).differences,
    ).toEqual([]);
    expect(compareDescriptions(withMinimum('broker 1', 0), before, []).differences).toHaveLength(1);
  });

  test("but not if it replaces the brokers' value with the lower one of the controllers", () => {
    const settings = { 'min.insync.replicas': '2' };
    const first = { ...before, brokers: new Map([[1, { release: '3.9', settings }]]) };
    const after = {
      ...before,
      brokers: new Map([[1, { release: '3.9', settings: {} }]]),
      ...toInventory({ ...inventory, brokerConfigs: { 'all brokers': { 'min.insync.replicas': '1' } } }),
      features: new Map([['eligible.leader.replicas.version', 1]]),
    };
    expect(compareDescriptions(first, after, []).differences).toEqual([
      "the feature upgrade lowered the brokers' min.insync.replicas from 2 to 1",
    ]);
    expect(compareDescriptions(first, after, ['min.insync.replicas']).differences).toEqual([]);
  });

  test('the settings of a broker that was removed', () => {
    const first = {
      ...before,
      ...toInventory({ ...inventory, brokerConfigs: { 'broker 2': { 'num.replica.fetchers': '4' } } }),
    };
    expect(compareDescriptions(first, { ...before, brokers: brokers('3.9') }, []).differences).toEqual([]);
    expect(compareDescriptions(first, before, []).differences).toHaveLength(1);
  });

  test('the topics of CI jobs, which show nothing about the change', () => {
    const withTopic = (name: string) => ({
      ...before,
      ...toInventory({ ...inventory, topics: { orders, [name]: orders } }),
    });
    const both = ['topic ci-1 is missing', 'topic ci-2 was added'];
    const compareAllowing = (name: string) =>
      compareDescriptions(withTopic('ci-1'), withTopic('ci-2'), [name]);
    expect(compareAllowing('ci-*')).toMatchObject({ differences: [], changed: both, incidental: both });
    expect(compareAllowing('ci-1').incidental).toEqual(['topic ci-2 was added']);
  });

  test('versions, features and the settings of a restart', () => {
    const upgraded = new Map([1, 2].map((id) => [id, { release: '4.3', settings: {} }]));
    expect(compare({}, { brokers: upgraded, features: new Map([['metadata.version', 30]]) })).toEqual({
      differences: [],
      changed: [
        'the Kafka version changed from 3.9 to 4.3',
        'feature metadata.version is 30, was 21',
        'all brokers: log.retention.hours is missing, was 720',
      ],
    });
  });
});

test.each([
  ['asks for it', {}, { 'num.replica.fetchers': 2 }, true],
  ['no longer has it', { 'num.replica.fetchers': 4 }, {}, true],
  ['asks for another value', {}, { 'num.replica.fetchers': 3 }, false],
  ['asks for another setting', {}, { 'num.io.threads': 2 }, false],
])("a broker setting changes, and Strimzi's resource %s", (_, was, is, isIntended) => {
  const withConfig = (config: Record<string, unknown>) => ({
    ...createState().kafka,
    spec: { kafka: { listeners: [], config } },
  });
  const brokerConfigs = { 'broker 1': { 'num.replica.fetchers': '2' } };
  const after = { ...before, ...toInventory({ ...inventory, brokerConfigs }) };
  const texts = ['the configuration of broker 1: num.replica.fetchers is 2, was missing'];
  expect(
    compareDescriptions(before, after, [], [], matchRequestedSettings(withConfig(was), withConfig(is))),
  ).toMatchObject(isIntended ? { differences: [], changed: texts } : { differences: texts });
});
