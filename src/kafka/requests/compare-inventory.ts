/** Compares two inventories of a cluster item by item. */

import { isDeepStrictEqual } from 'node:util';
import { sum } from 'd3-array';
import { pluralize } from '../../base/text/words.ts';
import { hasTopicId } from '../../model/cluster/partitions.ts';
import { type ByName, getAclResource, type Inventory, type Properties } from './inventory.ts';

export interface Difference {
  /** Such as "topic orders: retention.ms is 1000, was 2000". */
  text: string;
  /** Of the item that differs, such as "topic". */
  kind?: string;
  /** Of the item, or of the resource of an ACL. */
  name?: string | undefined;
  /** Undefined if the whole item was added or is missing. */
  property?: string;
  /** Names, values and keywords. Users pass their words to `--allow`, so they do not change with `text`. */
  terms?: readonly string[];
}

export const compareInventories = (before: Inventory, after: Inventory): string[] =>
  listDifferences(before, after).map(({ text }) => text);

export function listDifferences(before: Inventory, after: Inventory): Difference[] {
  return [
    ...compareItems('topic', before.topics, after.topics),
    // A resource without a configuration or a quota is the same as one without any values.
    ...compareItems('configuration', before.brokerConfigs, after.brokerConfigs, {}),
    ...compareItems('group', before.groups, after.groups),
    ...compareAcls(before.acls, after.acls),
    ...compareItems('quota', before.quotas, after.quotas, {}),
    ...compareItems('SCRAM user', before.scramUsers, after.scramUsers),
    ...comparePermissions(before.permissions, after.permissions),
  ];
}

/** "6 topics (58 partitions), 3 ACLs, 2 quotas, offsets of 1 group, 1 broker configuration". */
export function countInventory(inventory: Inventory): string {
  const topics = Object.values(inventory.topics);
  const partitions = sum(topics, (each) => countPartitions(each));
  const scramUsers = Object.keys(inventory.scramUsers).length;
  return [
    `${pluralize(topics.length, 'topic')} (${pluralize(partitions, 'partition')})`,
    inventory.acls === null ? 'no authorizer' : pluralize(inventory.acls.length, 'ACL'),
    pluralize(entriesWithin(inventory.quotas), 'quota'),
    `offsets of ${pluralize(Object.keys(inventory.groups).length, 'group')}`,
    pluralize(entriesWithin(inventory.brokerConfigs), 'broker configuration'),
    ...(scramUsers === 0 ? [] : [pluralize(scramUsers, 'SCRAM user')]),
    ...(inventory.permissions === undefined
      ? []
      : [`${pluralize(entriesWithin(inventory.permissions), 'permission')} checked`]),
  ].join(', ');
}

export function countPartitions(topic: Properties): number {
  return Object.keys(topic).filter((name) => name.startsWith('partition ')).length;
}

const entriesWithin = (byName: ByName<Properties>): number =>
  sum(Object.values(byName), (each) => Object.keys(each).length);

const presenceWords = { added: 'was added', missing: 'is missing' };
type Presence = keyof typeof presenceWords;

function compareAcls(was: Inventory['acls'], is: Inventory['acls']): Difference[] {
  const missingIn = (other: Inventory['acls'], acls: Inventory['acls']) =>
    [...new Set(acls).difference(new Set(other))].sort();
  const describe = (acl: string, change: Presence): Difference => ({
    text: `ACL ${acl} ${presenceWords[change]}`,
    kind: 'ACL',
    name: getAclResource(acl),
    terms: ['ACL', acl, change],
  });
  return [
    ...(was !== null && is === null
      ? [{ text: 'the authorizer is missing', terms: ['authorizer', 'missing'] }]
      : []),
    ...(was === null && is !== null
      ? [{ text: 'an authorizer was added', terms: ['authorizer', 'added'] }]
      : []),
    ...missingIn(is, was).map((acl) => describe(acl, 'missing')),
    ...missingIn(was, is).map((acl) => describe(acl, 'added')),
  ];
}

/** A lost authorizer changes the same for all users, so they share a text. */
function comparePermissions(
  before: Inventory['permissions'] = {},
  after: Inventory['permissions'] = {},
): Difference[] {
  const changes = Object.entries(before).flatMap(([user, was]) =>
    findDifferences(was, after[user] ?? {}).map(([operation, old, now]) => ({
      user,
      text: `permission to ${operation} changed from ${formatValue(old)} to ${formatValue(now)}`,
    })),
  );
  return [...Map.groupBy(changes, ({ text }) => text)].map(([text, same]) => ({
    text: `${same.map(({ user }) => user).join(', ')}: ${text}`,
  }));
}

/** A topic gets its id with the protocol 2.8, and a setting that the new version lacks loses its value. */
function comesWithUpgrade([property, old, now]: [string, unknown, unknown]): boolean {
  if (old === undefined) return false;
  return property === 'id' ? !hasTopicId(String(old)) : now === null;
}

/**
 * @param absent the properties of an item that one inventory does not have; without them, the whole item
 *   differs
 */
export function compareItems(
  kind: string,
  before: ByName<Properties>,
  after: ByName<Properties>,
  absent?: Properties,
): Difference[] {
  return findDifferences(before, after).flatMap(([name, was = absent, is = absent]) => {
    const item = ['configuration', 'quota'].includes(kind) ? `the ${kind} of ${name}` : `${kind} ${name}`;
    if (was === undefined || is === undefined) {
      const change = was === undefined ? 'added' : 'missing';
      return [{ text: `${item} ${presenceWords[change]}`, kind, name, terms: [kind, name, change] }];
    }
    return findDifferences(was, is)
      .filter((change) => kind !== 'topic' || !comesWithUpgrade(change))
      .map(([property, old, now]) => ({
        text: `${item}: ${property} is ${formatValue(now)}, was ${formatValue(old)}`,
        kind,
        name,
        property,
        terms: [kind, name, property, formatValue(old), formatValue(now)],
      }));
  });
}

function formatValue(value: string | number | null | undefined): string {
  if (value === undefined) return 'missing';
  if (value === null) return 'hidden';
  return value === '' ? 'empty' : String(value);
}

const { compare: compareNames } = new Intl.Collator('en', { numeric: true });

/** It uses Maps, because a topic may be called `constructor`. */
function findDifferences<T>(
  before: ByName<T>,
  after: ByName<T>,
): [name: string, was: T | undefined, is: T | undefined][] {
  const [was, is] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...was.keys(), ...is.keys()])]
    .filter((name) => !isDeepStrictEqual(was.get(name), is.get(name)))
    .sort(compareNames)
    .map((name) => [name, was.get(name), is.get(name)]);
}
