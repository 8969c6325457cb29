/** Compares a cluster in use before and after a change. Others go on meanwhile: they create topics, and commit offsets. */
import { nameBroker } from '../cluster/watched.ts';
import type { EventBody } from '../history/entry.ts';
import { compareInventories, compareItems, countPartitions } from '../kafka/compare-inventory.ts';
import type { ByName, Inventory, Properties } from '../kafka/inventory.ts';
import type { Stock } from '../kafka/stock.ts';
import { pluralize, shortenList } from '../text/words.ts';

/**
 * What is gone, has gone back, or has another setting, counts against the change. New topics, groups and permissions are only listed.
 * @param allowed a difference that has one of these words is only listed, too
 */
export function compareStock(
  before: Stock,
  after: Stock,
  allowed: readonly string[],
): Extract<EventBody, { kind: 'inventory' }> {
  const [was, is] = [summarize(before.inventory, allowed), summarize(after.inventory, allowed)];
  const groups = mapValues(is.groups, (offsets, name) =>
    Object.hasOwn(was.groups, name) ? keepLosses(was.groups[name]!, offsets, () => true) : offsets,
  );
  const remaining = removeGains(was, { ...is, groups: { ...findExpired(before, was, is), ...is.groups } });
  const losses = [
    ...after.denied
      .filter((part) => !before.denied.includes(part))
      .map((part) => `${part} cannot be read any more`),
    ...compareInventories(was, remaining),
    ...findMixedVersions(before, after),
  ];
  const all = [
    ...compareVersions(before, after),
    ...compareFeatures(before, after),
    ...compareBrokers(before, after),
    ...compareInventories(was, { ...is, groups }),
    ...countMoves(before.inventory, after.inventory),
  ];
  const isAllowed = (text: string) => text.split(/[\s:,]+/).some((word) => allowed.includes(word));
  const differences = losses.filter((text) => !isAllowed(text));
  return {
    kind: 'inventory',
    compared: describeCompared(before),
    differences,
    changed: [...new Set([...all, ...losses])].filter((text) => !differences.includes(text)),
    notCompared: before.denied,
  };
}

function describeCompared({
  inventory: { topics, groups, acls, quotas, scramUsers },
  brokers,
}: Stock): string {
  const counts = {
    broker: brokers.size,
    topic: Object.keys(topics).filter((name) => !name.startsWith('__')).length,
    group: Object.keys(groups).length,
    ACL: acls?.length ?? 0,
    quota: Object.keys(quotas).length,
    'SCRAM user': Object.keys(scramUsers).length,
  };
  return Object.entries(counts)
    .flatMap(([noun, count]) => (count === 0 ? [] : pluralize(count, noun)))
    .join(', ');
}

const mapValues = <T, U>(byName: ByName<T>, map: (value: T, name: string) => U): ByName<U> =>
  Object.fromEntries(Object.entries(byName).map(([name, value]) => [name, map(value, name)]));

const isPartition = (key: string) => key.startsWith('partition ');

/** Kafka deletes the offsets of groups that have had no member for a week. If all groups are gone, that was something else. */
function findExpired({ idleGroups }: Stock, was: Inventory, is: Inventory): Inventory['groups'] {
  if (Object.keys(pickKnown(was.groups, is.groups)).length === 0) return {};
  return Object.fromEntries(Object.entries(was.groups).filter(([name]) => idleGroups.includes(name)));
}

/** Replicas move when brokers join or leave, so only their number counts. The offsets of a topic may go with it. */
function summarize(inventory: Inventory, allowed: readonly string[]): Inventory {
  const isJudged = ([key]: [string, unknown]) => !allowed.includes(key.replace(/^offset of (.*)-\d+$/, '$1'));
  const groups = Object.entries(inventory.groups)
    .map(([name, offsets]) => [name, Object.entries(offsets).filter(isJudged)] as const)
    .flatMap(([name, offsets]) => (offsets.length === 0 ? [] : [[name, Object.fromEntries(offsets)]]));
  const topics = mapValues(inventory.topics, (topic) => {
    const entries = Object.entries(topic);
    const sizes = new Set(
      entries.flatMap(([key, on]) => (isPartition(key) ? String(on).split(',').length : [])),
    );
    return {
      ...Object.fromEntries(entries.filter(([key]) => !isPartition(key))),
      partitions: countPartitions(topic),
      'replication factor': Math.min(...sizes),
    };
  });
  return { ...inventory, topics, groups: Object.fromEntries(groups) };
}

/** Kafka sets these by itself: when replicas move, and when a feature upgrade enables eligible leader replicas. */
const isThrottle = (key: string) => key.includes('.throttled.');
const isSetByKafka = (key: string) => isThrottle(key) || key === 'min.insync.replicas';

/** The inventory after the change, without what is new or has grown. A new setting replaces a default, so it stays. */
function removeGains(was: Inventory, is: Inventory): Inventory {
  const withoutNew = (
    before: Properties | undefined,
    now: Properties,
    isHarmless: (key: string) => boolean,
  ) =>
    Object.fromEntries(
      Object.entries(now).filter(([key]) => !isHarmless(key) || Object.hasOwn(before ?? {}, key)),
    );
  const isCount = (key: string) => key === 'partitions' || key === 'replication factor';
  const known = new Set(was.acls);
  return {
    topics: mapValues(pickKnown(was.topics, is.topics), (now, name) => ({
      ...withoutNew(was.topics[name], now, isThrottle),
      ...keepLosses(was.topics[name]!, now, isCount),
    })),
    brokerConfigs: mapValues(is.brokerConfigs, (now, name) =>
      withoutNew(was.brokerConfigs[name], now, isSetByKafka),
    ),
    groups: mapValues(pickKnown(was.groups, is.groups), (now, name) =>
      keepLosses(was.groups[name]!, now, () => true),
    ),
    acls: was.acls && (is.acls?.filter((acl) => known.has(acl)) ?? null),
    quotas: is.quotas,
    scramUsers: pickKnown(was.scramUsers, is.scramUsers),
  };
}

const pickKnown = <T>(was: ByName<unknown>, is: ByName<T>): ByName<T> =>
  Object.fromEntries(Object.entries(is).filter(([name]) => Object.hasOwn(was, name)));

const keepLosses = (was: Properties, is: Properties, mayGrow: (key: string) => boolean): Properties =>
  mapValues(pickKnown(was, is), (now, key) => (mayGrow(key) ? Math.min(Number(now), Number(was[key])) : now));

function countMoves(before: Inventory, after: Inventory): string[] {
  const moved = Object.entries(pickKnown(before.topics, after.topics)).flatMap(([name, topic]) =>
    Object.entries(before.topics[name]!).filter(([key, on]) => isPartition(key) && (topic[key] ?? on) !== on),
  );
  return moved.length === 0 ? [] : [`replicas of ${pluralize(moved.length, 'partition')} moved`];
}

const nameBrokers = (ids: readonly number[]) =>
  shortenList(
    ids
      .toSorted((a, b) => a - b)
      .map(nameBroker)
      .join(', '),
    3,
  );

/** "3.9", or "4.3 on broker-1 and 3.9 on broker-2, broker-3". */
function describeVersions({ brokers }: Stock): { text: string; isMixed: boolean } {
  const ids = [...brokers.keys()].sort((a, b) => a - b);
  const byRelease = [...Map.groupBy(ids, (id) => brokers.get(id)!.release)];
  if (byRelease.length === 1) return { text: byRelease[0]![0], isMixed: false };
  return {
    text: byRelease.map(([release, same]) => `${release} on ${nameBrokers(same)}`).join(' and '),
    isMixed: true,
  };
}

function compareVersions(before: Stock, after: Stock): string[] {
  const [was, is] = [describeVersions(before), describeVersions(after)];
  return was.text === is.text || is.isMixed ? [] : [`Kafka is ${is.text}, was ${was.text}`];
}

/** Such as after a script that has skipped a broker. */
function findMixedVersions(before: Stock, after: Stock): string[] {
  const { text, isMixed } = describeVersions(after);
  return isMixed && text !== describeVersions(before).text
    ? [`the brokers have different versions: ${text}`]
    : [];
}

function compareFeatures(before: Stock, after: Stock): string[] {
  const toItems = ({ features }: Stock) => ({ levels: Object.fromEntries(features) });
  return compareItems('feature', toItems(before), toItems(after)).map((text) => text.replace(' levels:', ''));
}

/** A restart with other settings is a usual change, so they are only listed. Brokers with the same difference share a text. */
function compareBrokers(before: Stock, after: Stock): string[] {
  const findOnlyIn = (one: Stock, other: Stock) =>
    [...one.brokers.keys()].filter((id) => !other.brokers.has(id));
  const [added, removed] = [findOnlyIn(after, before), findOnlyIn(before, after)];
  const settings = [...before.brokers].flatMap(([id, { settings }]) =>
    compareItems('', { '': settings }, { '': after.brokers.get(id)?.settings ?? settings }).map((text) => ({
      id,
      text: text.trimStart(),
    })),
  );
  return [
    ...(added.length === 0 ? [] : [`added: ${nameBrokers(added)}`]),
    ...(removed.length === 0 ? [] : [`gone: ${nameBrokers(removed)}`]),
    ...Array.from(
      Map.groupBy(settings, ({ text }) => text),
      ([text, same]) =>
        `${same.length === after.brokers.size ? 'all brokers' : nameBrokers(same.map(({ id }) => id))}${text}`,
    ),
  ];
}
