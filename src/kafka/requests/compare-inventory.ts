import { isDeepStrictEqual } from 'node:util';
import { once } from '../../base/memoize.ts';
import {
  type AclRule,
  type ByName,
  type DescribedTopic,
  formatAcl,
  type Inventory,
  listHosts,
  type Properties,
  subtractAcls,
} from '../../model/cluster/description.ts';
import { hasTopicId } from '../../model/cluster/partitions.ts';

type Value = Properties[string] | undefined;

export interface Difference {
  /** Such as "topic orders: retention.ms is 1000, was 2000". */
  text: string;
  /** Of the item that differs. */
  kind?: 'topic' | 'configuration' | 'group' | 'ACL' | 'quota' | 'SCRAM user';
  /** Of the item, or of the resource of an ACL. */
  name?: string;
  /** Undefined if the whole item was added or is missing. */
  property?: string;
  /** Of the property, if there is one, and otherwise of the item. */
  change?: 'added' | 'missing' | 'changed';
  was?: Value;
  is?: Value;
  acl?: AclRule;
  /** Names, values and keywords. Users pass their words to `--allow`, so they do not change with `text`. */
  terms?: readonly string[];
}

/** @param describeLayout what has to stay of the partitions of a topic */
export function listDifferences(
  before: Inventory,
  after: Inventory,
  describeLayout = listReplicas,
): Difference[] {
  return [
    ...compareItems('topic', toItems(before.topics, describeLayout), toItems(after.topics, describeLayout)),
    // A resource without a configuration or a quota is the same as one without any values.
    ...compareItems('configuration', before.brokerConfigs, after.brokerConfigs, {}),
    ...compareItems('group', listOffsets(before), listOffsets(after)),
    ...compareAcls(before.acls, after.acls),
    ...compareItems('quota', before.quotas, after.quotas, {}),
    ...compareItems('SCRAM user', before.scramUsers, after.scramUsers),
  ];
}

/** Leaders and ISR are left out, because they change by themselves. */
export const listReplicas = ({ partitions }: DescribedTopic): Properties =>
  Object.fromEntries(partitions.map((each) => [`partition ${each.index}`, `on ${listHosts(each)}`]));

export const toItems = (
  topics: Inventory['topics'],
  describeLayout: typeof listReplicas,
): ByName<Properties> =>
  Object.fromEntries(
    topics.map((topic) => [
      topic.name,
      { ...(topic.id && { id: topic.id }), ...describeLayout(topic), ...topic.config },
    ]),
  );

const listOffsets = ({ groups }: Inventory): ByName<Properties> =>
  Object.fromEntries(
    Object.entries(groups).map(([name, offsets]) => [
      name,
      Object.fromEntries(
        offsets.map(({ topic, partition, offset }) => [`offset of ${topic}-${partition}`, offset]),
      ),
    ]),
  );

const presenceWords = { added: 'was added', missing: 'is missing' };

function compareAcls(was: Inventory['acls'], is: Inventory['acls']): Difference[] {
  const listOnlyIn = (acls: typeof was, other: typeof was, change: 'added' | 'missing'): Difference[] => {
    const kind = 'ACL';
    const rules = subtractAcls(acls ?? [], other ?? []).map((acl): Difference => {
      const text = `ACL ${formatAcl(acl)} ${presenceWords[change]}`;
      return { text, kind, name: acl.resourceName, change, acl, terms: [kind, formatAcl(acl), change] };
    });
    if (acls === null || other !== null) return rules;
    const text = `${change === 'added' ? 'an' : 'the'} authorizer ${presenceWords[change]}`;
    return [{ text, kind, change, terms: ['authorizer', change] }, ...rules];
  };
  return [...listOnlyIn(was, is, 'missing'), ...listOnlyIn(is, was, 'added')];
}

/** A topic gets its id with the protocol 2.8, and a setting that the new version lacks loses its value. */
function comesWithUpgrade({ property, was, is }: Difference): boolean {
  if (was === undefined) return false;
  return property === 'id' ? !hasTopicId(String(was)) : is === null;
}

/**
 * @param absent the properties of an item that one inventory does not have; without them, the whole item
 *   differs
 */
export function compareItems(
  kind: NonNullable<Difference['kind']>,
  before: ByName<Properties>,
  after: ByName<Properties>,
  absent?: Properties,
): Difference[] {
  return findDifferences(before, after).flatMap(([name, was = absent, is = absent]): Difference[] => {
    const item = ['configuration', 'quota'].includes(kind) ? `the ${kind} of ${name}` : `${kind} ${name}`;
    if (was === undefined || is === undefined) {
      const change = was === undefined ? 'added' : 'missing';
      return [{ text: `${item} ${presenceWords[change]}`, kind, name, change, terms: [kind, name, change] }];
    }
    return compareProperties(was, is)
      .filter((each) => kind !== 'topic' || !comesWithUpgrade(each))
      .map((each) => ({
        ...each,
        text: `${item}: ${each.text}`,
        kind,
        name,
        terms: [kind, name, ...each.terms!],
      }));
  });
}

/** Each text is like "retention.ms is 1000, was 2000". */
export const compareProperties = (before: Properties, after: Properties): Difference[] =>
  findDifferences(before, after).map(([property, was, is]) => ({
    text: `${property} is ${formatValue(is)}, was ${formatValue(was)}`,
    property,
    change: was === undefined ? 'added' : is === undefined ? 'missing' : 'changed',
    was,
    is,
    terms: [property, formatValue(was), formatValue(is)],
  }));

export function formatValue(value: Value): string {
  if (value === undefined) return 'missing';
  if (value === null) return 'hidden';
  return value === '' ? 'empty' : String(value);
}

const getCollator = once(() => new Intl.Collator('en', { numeric: true }));

/** It uses Maps, because a topic may be called `constructor`. */
function findDifferences<T>(
  before: ByName<T>,
  after: ByName<T>,
): [name: string, was: T | undefined, is: T | undefined][] {
  const [was, is] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...was.keys(), ...is.keys()])]
    .filter((name) => !isDeepStrictEqual(was.get(name), is.get(name)))
    .sort(getCollator().compare)
    .map((name) => [name, was.get(name), is.get(name)]);
}
