/**
 * Compares a cluster in use before and after a change. Others go on meanwhile: they create topics, move
 * replicas, and commit offsets.
 */

import { pluralize } from '../../base/text/words.ts';
import type { SettingTest } from '../../drivers/attached/kubernetes/strimzi/intentions.ts';
import { countPartitions, type Difference, listDifferences } from '../../kafka/requests/compare-inventory.ts';
import { type ByName, type Inventory, isDeny, type Properties } from '../../kafka/requests/inventory.ts';
import type { ClusterSurvey } from '../../kafka/requests/survey.ts';
import { namePartition } from '../../model/cluster/partitions.ts';
import type { BodyOf } from '../../model/history/entry.ts';
import { matchAllowed } from './allowed.ts';
import {
  compareBrokers,
  compareFeatures,
  compareVersions,
  findLoweredMinIsr,
  findMixedVersions,
} from './broker-differences.ts';

/**
 * What is gone, has gone back, or has another setting, counts against the change. New topics, groups and
 * permissions are only listed.
 * @param allowed a difference whose terms have one of these words, or whose subject matches one of these
 *   patterns, is only listed, too
 * @param expired groups whose missing offsets Kafka may have expired
 * @param isRequested whether an operator was asked for this setting of the brokers, which is then only listed
 */
export function compareSurveys(
  before: ClusterSurvey,
  after: ClusterSurvey,
  allowed: readonly string[],
  expired: readonly string[] = [],
  isRequested: SettingTest = () => false,
): BodyOf<'inventory'> {
  const matches = matchAllowed(allowed);
  // Offsets go with their topic.
  const isJudged = (topic: string) => !matches(topic) && !isDeleted(topic, before, after);
  const [was, is] = [summarize(before, isJudged), summarize(after, isJudged)];
  const groups = mapValues(is.groups, (offsets, name) =>
    Object.hasOwn(was.groups, name) ? keepLosses(was.groups[name]!, offsets, () => true) : offsets,
  );
  const restored = { ...is, groups: restoreExpired(was.groups, is.groups, expired) };
  const isSetByKafka = (key: string) =>
    isThrottle(key) || (key === 'min.insync.replicas' && enablesElr(before, after));
  // The settings of a broker cannot be read once it is gone. Whether it may be gone is a question of health.
  const gone = [...before.brokers.keys()].filter((id) => !after.brokers.has(id)).map((id) => `broker ${id}`);
  const expected = { ...was, brokerConfigs: filterKeys(was.brokerConfigs, (name) => !gone.includes(name)) };
  const losses = [
    ...after.denied
      .filter((part) => !before.denied.includes(part))
      .map((part): Difference => ({ text: `${part} can no longer be read`, terms: [part] })),
    ...listDifferences(without(expected, isSetByKafka), without(removeGains(was, restored), isSetByKafka)),
    ...findMixedVersions(before, after),
    ...(enablesElr(before, after) ? findLoweredMinIsr(before, after) : []),
  ].map(explainNewId);
  const ofBrokers = [compareVersions, compareFeatures, compareBrokers].flatMap((compare) =>
    compare(before, after),
  );
  const all = [
    ...ofBrokers.map((text): Difference => ({ text })),
    ...listDifferences(expected, { ...is, groups }),
    ...countMoves(before, after),
  ].map(explainNewId);
  const isAllowed = (difference: Difference) =>
    listWords(difference).some((word) => allowed.includes(word)) || listSubjects(difference).some(matches);
  const isIntended = ({ kind, name = '', property = '' }: Difference): boolean =>
    kind === 'configuration' && isRequested(property, is.brokerConfigs[name]?.[property]);
  const differences = listTexts(losses.filter((each) => !isAllowed(each) && !isIntended(each)));
  const judged = new Set(differences);
  const listed = [...all, ...losses].filter(({ text }) => !judged.has(text));
  // What the user has named exactly is what the change is about.
  const isIncidental = (difference: Difference) =>
    isEverydayUse(difference) && !listSubjects(difference).some((name) => allowed.includes(name));
  const incidental = listTexts(listed.filter(isIncidental));
  return {
    kind: 'inventory',
    compared: describeCompared(before),
    differences,
    changed: [...listTexts(listed.filter((each) => !isIncidental(each))), ...incidental],
    incidental,
    notCompared: before.denied,
  };
}

const listTexts = (differences: readonly Difference[]) => [...new Set(differences.map(({ text }) => text))];

/** Topics and groups come and go, groups commit offsets, and reassignments end. */
const isEverydayUse = ({ kind, property }: Difference) =>
  kind === 'group' || kind === 'earlier-reassignment' || (kind === 'topic' && property === undefined);

function explainNewId(difference: Difference): Difference {
  const { kind, name = '', property } = difference;
  if (kind !== 'topic' || property !== 'id') return difference;
  const terms = [kind, name, 'deleted', 'created'];
  return { ...difference, text: `topic ${name} was deleted and created again`, terms };
}

/** Kafka's names have parts, such as "User:alice" and "client-id shop, user alice". */
const listWords = ({ terms = [] }: Difference): string[] => terms.flatMap((term) => term.split(/[\s:,]+/));

const namedKinds: readonly Difference['kind'][] = ['topic', 'group', 'SCRAM user', 'ACL'];

/**
 * The names in a difference that a pattern can match: of the topic, group, user or ACL's resource, and of the
 * setting.
 */
function listSubjects({ kind, name, property }: Difference): string[] {
  // Properties such as "replication factor" and "offset of orders-0" are no settings.
  const isSetting = property !== undefined && property !== 'id' && !property.includes(' ');
  return [
    ...(name !== undefined && namedKinds.includes(kind) ? [name] : []),
    ...(isSetting ? [property] : []),
  ];
}

function describeCompared({
  inventory: { topics, groups, acls, quotas, scramUsers },
  brokers,
}: ClusterSurvey): string {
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

const isDeleted = (topic: string, before: ClusterSurvey, after: ClusterSurvey) =>
  Object.hasOwn(before.inventory.topics, topic) && !Object.hasOwn(after.inventory.topics, topic);

/** If all groups are gone, that was no expiry. */
function restoreExpired(
  was: Inventory['groups'],
  is: Inventory['groups'],
  expired: readonly string[],
): Inventory['groups'] {
  if (Object.keys(pickKnown(was, is)).length === 0) return is;
  const known = expired.filter((name) => Object.hasOwn(was, name));
  return { ...is, ...Object.fromEntries(known.map((name) => [name, { ...was[name], ...is[name] }])) };
}

const getPartitionName = (topic: string, key: string) => namePartition(topic, Number(key.split(' ')[1]));

/**
 * Replicas move when brokers join or leave, so only their number counts.
 * @param isJudged whether the offsets of a topic count
 */
function summarize(
  { inventory, reassigned }: ClusterSurvey,
  isJudged: (topic: string) => boolean,
): Inventory {
  const groups = Object.entries(inventory.groups)
    .map(
      ([name, offsets]) =>
        [name, filterKeys(offsets, (key) => isJudged(key.replace(/^offset of (.*)-\d+$/, '$1')))] as const,
    )
    .filter(([, offsets]) => Object.keys(offsets).length > 0);
  const topics = mapValues(inventory.topics, (topic, name) => {
    const sizes = Object.entries(filterKeys(topic, isPartition)).map(
      ([key, on]) => reassigned.get(getPartitionName(name, key)) ?? String(on).split(',').length,
    );
    return {
      ...filterKeys(topic, (key) => !isPartition(key)),
      partitions: countPartitions(topic),
      'replication factor': Math.min(...new Set(sizes)),
    };
  });
  return { ...inventory, topics, groups: Object.fromEntries(groups) };
}

/** The tools for reassignments set and remove these. */
const isThrottle = (key: string) =>
  key.includes('.throttled.') || key === 'replica.alter.log.dirs.io.max.bytes.per.second';

/** Kafka then sets `min.insync.replicas` for the cluster, and removes it from single brokers (KIP-966). */
function enablesElr(before: ClusterSurvey, after: ClusterSurvey): boolean {
  const [was, is] = [before, after].map(
    ({ features }) => features.get('eligible.leader.replicas.version') ?? 0,
  );
  return was === 0 && is !== 0;
}

const without = (inventory: Inventory, isSetByKafka: (key: string) => boolean): Inventory => ({
  ...inventory,
  topics: mapValues(inventory.topics, (topic) => filterKeys(topic, (key) => !isThrottle(key))),
  brokerConfigs: mapValues(inventory.brokerConfigs, (config) =>
    filterKeys(config, (key) => !isSetByKafka(key)),
  ),
});

/**
 * The inventory after the change, without what is new or has grown. A new setting or a new DENY takes
 * something away, so it stays.
 */
function removeGains(was: Inventory, is: Inventory): Inventory {
  const isCount = (key: string) => key === 'partitions' || key === 'replication factor';
  const known = new Set(was.acls);
  return {
    ...is,
    topics: mapValues(pickKnown(was.topics, is.topics), (now, name) => ({
      ...now,
      ...keepLosses(was.topics[name]!, now, isCount),
    })),
    groups: mapValues(pickKnown(was.groups, is.groups), (now, name) =>
      keepLosses(was.groups[name]!, now, () => true),
    ),
    acls: was.acls && (is.acls?.filter((acl) => known.has(acl) || isDeny(acl)) ?? null),
    scramUsers: pickKnown(was.scramUsers, is.scramUsers),
  };
}

const filterKeys = <T>(byName: ByName<T>, isKept: (key: string) => boolean): ByName<T> =>
  Object.fromEntries(Object.entries(byName).filter(([key]) => isKept(key)));

const pickKnown = <T>(was: ByName<unknown>, is: ByName<T>): ByName<T> =>
  filterKeys(is, (name) => Object.hasOwn(was, name));

const keepLosses = (was: Properties, is: Properties, mayGrow: (key: string) => boolean): Properties =>
  mapValues(pickKnown(was, is), (now, key) => (mayGrow(key) ? Math.min(Number(now), Number(was[key])) : now));

function countMoves(
  { inventory: was, reassigned }: ClusterSurvey,
  { inventory: is }: ClusterSurvey,
): Difference[] {
  const moved = Object.entries(pickKnown(was.topics, is.topics)).flatMap(([name, topic]) =>
    Object.entries(filterKeys(was.topics[name]!, isPartition)).flatMap(([key, on]) =>
      (topic[key] ?? on) === on ? [] : getPartitionName(name, key),
    ),
  );
  const earlier = moved.filter((name) => reassigned.has(name)).length;
  return [
    ...(moved.length === earlier
      ? []
      : [{ text: `replicas of ${pluralize(moved.length - earlier, 'partition')} moved` }]),
    ...(earlier === 0
      ? []
      : [
          {
            text: `a reassignment of ${pluralize(earlier, 'partition')} that began before the watch has ended`,
            kind: 'earlier-reassignment',
          },
        ]),
  ];
}
