import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  compareInventories as compare,
  countInventory,
} from '../../../../src/jobs/upgrade/run/compare-inventory.ts';
import type { Properties } from '../../../../src/model/cluster/description.ts';
import { toInventory, type WrittenInventory, writeAcl } from '../../../kafka/requests/written-inventory.ts';

const compareInventories = (before: WrittenInventory, after: WrittenInventory) =>
  compare(toInventory(before), toInventory(after));

const base = (): WrittenInventory => ({
  topics: {
    orders: {
      id: 'A',
      'partition 0': 'on 1,2',
      'partition 1': 'on 2,1',
      'retention.ms': '2000',
      'cleanup.policy': 'compact,delete',
    },
    empty: { id: 'B', 'partition 0': 'on 3' },
  },
  brokerConfigs: { 'all brokers': { 'log.retention.ms': '5' } },
  groups: { g: { 'offset of orders-0': 5, 'offset of orders-1': 7 } },
  acls: [writeAcl('a'), writeAcl('b')],
  quotas: { 'user u': { producer_byte_rate: 10, consumer_byte_rate: 20 } },
  scramUsers: { alice: { SCRAM_SHA_256: 4096 } },
});

const orders = base().topics.orders!;
const withOrders = (changes: Properties, without?: string): Partial<WrittenInventory> => {
  const changed = Object.entries({ ...orders, ...changes }).filter(([name]) => name !== without);
  return { topics: { ...base().topics, orders: Object.fromEntries(changed) } };
};

/** Expected differences if the change happens after the first inventory, and if it is undone. */
const differences: [name: string, change: Partial<WrittenInventory>, after: string[], before: string[]][] = [
  ['a topic', { topics: { orders } }, ['topic empty is missing'], ['topic empty was added']],
  [
    "a topic's id",
    withOrders({ id: 'C' }),
    ['topic orders: id is C, was A'],
    ['topic orders: id is A, was C'],
  ],
  [
    'partitions',
    withOrders({}, 'partition 1'),
    ['topic orders: partition 1 is missing, was on 2,1'],
    ['topic orders: partition 1 is on 2,1, was missing'],
  ],
  [
    'the order of replicas',
    withOrders({ 'partition 0': 'on 2,1' }),
    ['topic orders: partition 0 is on 2,1, was on 1,2'],
    ['topic orders: partition 0 is on 1,2, was on 2,1'],
  ],
  [
    'changed values in the configuration of a topic',
    withOrders({ 'retention.ms': '1000', 'cleanup.policy': 'delete,compact' }),
    [
      'topic orders: cleanup.policy is delete,compact, was compact,delete',
      'topic orders: retention.ms is 1000, was 2000',
    ],
    [
      'topic orders: cleanup.policy is compact,delete, was delete,compact',
      'topic orders: retention.ms is 2000, was 1000',
    ],
  ],
  [
    'added and removed values in the configuration of a topic',
    withOrders({ secret: null, hollow: '' }, 'retention.ms'),
    [
      'topic orders: hollow is empty, was missing',
      'topic orders: retention.ms is missing, was 2000',
      'topic orders: secret is hidden, was missing',
    ],
    [
      'topic orders: hollow is missing, was empty',
      'topic orders: retention.ms is 2000, was missing',
      'topic orders: secret is missing, was hidden',
    ],
  ],
  [
    'the configuration of brokers',
    { brokerConfigs: { 'all brokers': { 'log.retention.ms': '6' }, 'broker 2': { k: 'v' } } },
    [
      'the configuration of all brokers: log.retention.ms is 6, was 5',
      'the configuration of broker 2: k is v, was missing',
    ],
    [
      'the configuration of all brokers: log.retention.ms is 5, was 6',
      'the configuration of broker 2: k is missing, was v',
    ],
  ],
  ['a group', { groups: {} }, ['group g is missing'], ['group g was added']],
  [
    'an offset',
    { groups: { g: { 'offset of orders-0': 4, 'offset of orders-1': 7 } } },
    ['group g: offset of orders-0 is 4, was 5'],
    ['group g: offset of orders-0 is 5, was 4'],
  ],
  [
    'a missing offset',
    { groups: { g: { 'offset of orders-1': 7 } } },
    ['group g: offset of orders-0 is missing, was 5'],
    ['group g: offset of orders-0 is 5, was missing'],
  ],
  [
    'an ACL',
    { acls: [writeAcl('a'), writeAcl('c')] },
    [`ACL ${writeAcl('b')} is missing`, `ACL ${writeAcl('c')} was added`],
    [`ACL ${writeAcl('c')} is missing`, `ACL ${writeAcl('b')} was added`],
  ],
  [
    'the authorizer',
    { acls: null },
    ['the authorizer is missing', `ACL ${writeAcl('a')} is missing`, `ACL ${writeAcl('b')} is missing`],
    ['an authorizer was added', `ACL ${writeAcl('a')} was added`, `ACL ${writeAcl('b')} was added`],
  ],
  [
    'a quota',
    { quotas: { 'user u': { producer_byte_rate: 11 }, 'ip 192.0.2.1': { connection_creation_rate: 1 } } },
    [
      'the quota of ip 192.0.2.1: connection_creation_rate is 1, was missing',
      'the quota of user u: consumer_byte_rate is missing, was 20',
      'the quota of user u: producer_byte_rate is 11, was 10',
    ],
    [
      'the quota of ip 192.0.2.1: connection_creation_rate is missing, was 1',
      'the quota of user u: consumer_byte_rate is 20, was missing',
      'the quota of user u: producer_byte_rate is 10, was 11',
    ],
  ],
  ['a SCRAM user', { scramUsers: {} }, ['SCRAM user alice is missing'], ['SCRAM user alice was added']],
  [
    'the iterations of a SCRAM user',
    { scramUsers: { alice: { SCRAM_SHA_256: 8192 } } },
    ['SCRAM user alice: SCRAM_SHA_256 is 8192, was 4096'],
    ['SCRAM user alice: SCRAM_SHA_256 is 4096, was 8192'],
  ],
];

// Includes names of properties that every object has.
const name = fc.constantFrom('a', 'b', 'orders-2', 'orders-10', 'constructor', 'toString', '__proto__');
const byName = <T>(value: fc.Arbitrary<T>, minKeys = 0) =>
  fc.dictionary(name, value, { minKeys, maxKeys: 3 });
const value = fc.constantFrom('', '1', '2', 'a,b');
const inventories: fc.Arbitrary<WrittenInventory> = fc.record({
  topics: byName(byName(value)),
  brokerConfigs: byName(byName(fc.option(value), 1)),
  groups: byName(byName(fc.nat(3), 1)),
  acls: fc.option(fc.uniqueArray(name.map((user) => writeAcl(user)))),
  quotas: byName(byName(fc.nat(3), 1)),
  scramUsers: byName(byName(fc.nat(3), 1)),
});

/** Reverses the order of all keys. */
function reverseKeys<T>(value: T): T {
  if (Array.isArray(value) || value === null || typeof value !== 'object') return value;
  const entries = Object.entries(value).map(([key, each]) => [key, reverseKeys(each)] as const);
  return Object.fromEntries(entries.reverse()) as T;
}

const sortAcls = ({ acls, ...rest }: WrittenInventory) => ({ ...rest, acls: acls?.toSorted() ?? null });

describe('compareInventories', () => {
  test.each(differences)('finds %s', (_, change, after, before) => {
    const changed = { ...base(), ...change };
    expect(compareInventories(base(), changed)).toEqual(after);
    expect(compareInventories(changed, base())).toEqual(before);
  });

  test('ignores the order', async () => {
    await fc.assert(
      fc.property(inventories, (inventory) => {
        const other = reverseKeys({ ...inventory, acls: inventory.acls?.toReversed() ?? null });
        expect(compareInventories(inventory, other)).toEqual([]);
      }),
    );
  });

  test('finds every difference once, in both directions', async () => {
    await fc.assert(
      fc.property(inventories, inventories, (before, after) => {
        const found = compareInventories(before, after);
        let isSame = true;
        try {
          expect(sortAcls(after)).toStrictEqual(sortAcls(before));
        } catch {
          isSame = false;
        }
        expect(found.length === 0).toBe(isSame);
        expect(compareInventories(after, before)).toHaveLength(found.length);
        expect(new Set(found).size).toBe(found.length);
      }),
      { numRuns: 500 },
    );
  });

  test('finds a single added topic', async () => {
    await fc.assert(
      fc.property(inventories, name, (inventory, topic) => {
        fc.pre(!Object.hasOwn(inventory.topics, topic));
        const added = [topic, { id: 'N' }] as const;
        const more = {
          ...inventory,
          topics: Object.fromEntries([...Object.entries(inventory.topics), added]),
        };
        expect(compareInventories(inventory, more)).toEqual([`topic ${topic} was added`]);
        expect(compareInventories(more, inventory)).toEqual([`topic ${topic} is missing`]);
      }),
    );
  });
});

describe('countInventory', () => {
  test('counts everything', () => {
    expect(countInventory(toInventory(base()))).toBe(
      '2 topics (3 partitions), 2 ACLs, 2 quotas, offsets of 1 group, 1 broker configuration, 1 SCRAM user',
    );
  });

  test('mentions a missing authorizer, and omits SCRAM users if there are none', () => {
    const bare = { topics: {}, brokerConfigs: {}, groups: {}, acls: null, quotas: {}, scramUsers: {} };
    expect(countInventory(toInventory(bare))).toBe(
      '0 topics (0 partitions), no authorizer, 0 quotas, offsets of 0 groups, 0 broker configurations',
    );
  });
});

test('a setting of a topic that the new version has removed is no difference', () => {
  const before = { ...base(), ...withOrders({ 'message.format.version': '3.0-IV1' }) };
  const after = { ...base(), ...withOrders({ 'message.format.version': null }) };
  expect(compareInventories(before, after)).toEqual([]);
});

test('a topic may get its first id in a protocol upgrade, but must not lose it', () => {
  const withId = (digit: number) => ({
    topics: { orders: { id: `00000000-0000-0000-0000-00000000000${digit}` } },
    ...{ brokerConfigs: {}, groups: {}, acls: null, quotas: {}, scramUsers: {} },
  });
  expect(compareInventories(withId(0), withId(7))).toEqual([]);
  expect(compareInventories(withId(7), withId(0))).toHaveLength(1);
});
