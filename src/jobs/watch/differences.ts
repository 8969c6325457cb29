/**
 * Compares a cluster in use before and after a change. Others go on meanwhile: they create topics, move
 * replicas, and commit offsets.
 */

import { pluralize } from '../../base/text/words.ts';
import type { SettingTest } from '../../drivers/attached/kubernetes/strimzi/intentions.ts';
import { type Difference, listDifferences } from '../../kafka/requests/compare-inventory.ts';
import {
  type ClusterDescription,
  type DescribedTopic,
  listHosts,
  type Properties,
} from '../../model/cluster/description.ts';
import type { BodyOf } from '../../model/history/entry.ts';
import { compareBrokers, findLoweredMinIsr, findMixedVersions } from './broker-differences.ts';
import { matchAllowed } from './names.ts';

/**
 * What is gone, has gone back, or has another setting, counts against the change. New topics, groups and
 * permissions are only listed.
 * @param allowed a difference whose terms have one of these words, or whose subject matches one of these
 *   patterns, is only listed, too
 * @param expired groups whose missing offsets Kafka may have expired
 * @param isRequested whether an operator was asked for this setting of the brokers, which is then only listed
 */
export function compareDescriptions(
  before: ClusterDescription,
  after: ClusterDescription,
  allowed: readonly string[],
  expired: readonly string[] = [],
  isRequested: SettingTest = () => false,
): BodyOf<'inventory'> {
  const matches = matchAllowed(allowed);
  const found = compareContents(before, after, matches);
  const losses = [
    ...after.denied
      .filter((part) => !before.denied.includes(part))
      .map((part): Difference => ({ text: `${part} can no longer be read`, terms: [part] })),
    ...found.filter((each) => isLoss(each, before, after, expired)),
    ...findMixedVersions(before, after),
    ...(enablesElr(before, after) ? findLoweredMinIsr(before, after) : []),
  ];
  const [moved, endedEarlier] = countMoves(before, after);
  const all: Difference[] = [...compareBrokers(before, after).map((text) => ({ text })), ...found, ...moved];
  const isAllowed = (difference: Difference) =>
    listWords(difference).some((word) => allowed.includes(word)) || listSubjects(difference).some(matches);
  const isIntended = ({ kind, property = '', is }: Difference): boolean =>
    kind === 'configuration' && isRequested(property, is);
  const differences = listTexts(losses.filter((each) => !isAllowed(each) && !isIntended(each)));
  const judged = new Set(differences);
  const listed = [...all, ...losses].filter(({ text }) => !judged.has(text));
  // What the user has named exactly is what the change is about.
  const isIncidental = (difference: Difference) =>
    isEverydayUse(difference) && !listSubjects(difference).some((name) => allowed.includes(name));
  const incidental = listTexts([...listed.filter(isIncidental), ...endedEarlier]);
  return {
    kind: 'inventory',
    compared: describeCompared(before),
    differences,
    changed: [...listTexts(listed.filter((each) => !isIncidental(each))), ...incidental],
    incidental,
    notCompared: [...before.denied],
  };
}

const listTexts = (differences: readonly Difference[]) => [...new Set(differences.map(({ text }) => text))];

/** Topics and groups come and go, and groups commit offsets. */
const isEverydayUse = ({ kind, property }: Difference) =>
  kind === 'group' || (kind === 'topic' && property === undefined);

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
  const isSetting = property !== undefined && kind !== 'group' && !['id', replicasKey].includes(property);
  return [
    ...(name !== undefined && namedKinds.includes(kind) ? [name] : []),
    ...(isSetting ? [property] : []),
  ];
}

function describeCompared({ topics, groups, acls, quotas, scramUsers, brokers }: ClusterDescription): string {
  const counts = {
    broker: brokers.size,
    topic: topics.filter(({ name }) => !name.startsWith('__')).length,
    group: Object.keys(groups).length,
    ACL: acls?.length ?? 0,
    quota: Object.keys(quotas).length,
    'SCRAM user': Object.keys(scramUsers).length,
  };
  return Object.entries(counts)
    .flatMap(([noun, count]) => (count === 0 ? [] : pluralize(count, noun)))
    .join(', ');
}

/** @param isAllowed whether the user expects changes of a topic, whose offsets then do not count */
function compareContents(
  before: ClusterDescription,
  after: ClusterDescription,
  isAllowed: (topic: string) => boolean,
): Difference[] {
  const listNames = ({ topics }: ClusterDescription) => new Set(topics.map(({ name }) => name));
  // Offsets go with their topic.
  const deleted = listNames(before).difference(listNames(after));
  const selectGroups = ({ groups }: ClusterDescription) =>
    Object.fromEntries(
      Object.entries(groups).flatMap(([name, all]) => {
        const offsets = all.filter(({ topic }) => !isAllowed(topic) && !deleted.has(topic));
        return offsets.length === 0 ? [] : [[name, offsets]];
      }),
    );
  // The settings of a broker cannot be read once it is gone. Whether it may be gone is a question of health.
  const gone = [...before.brokers.keys()].filter((id) => !after.brokers.has(id)).map((id) => `broker ${id}`);
  const isProgress = (each: Difference) =>
    each.kind === 'group' && each.property !== undefined && (each.change === 'added' || hasGrown(each));
  return listDifferences(
    { ...before, groups: selectGroups(before) },
    { ...after, groups: selectGroups(after) },
    countLayout,
  )
    .filter((each) => !isProgress(each) && !(each.kind === 'configuration' && gone.includes(each.name!)))
    .map(explainNewId);
}

const hasGrown = ({ was, is }: Difference): boolean => Number(is) > Number(was);

const replicasKey = 'replication factor';

/** Replicas move when brokers join or leave, so only their number counts. */
function countLayout({ partitions }: DescribedTopic): Properties {
  // During a reassignment, the smaller of the old and the new number.
  const sizes = partitions.map(({ replicas, reassignment: { adding = [], removing = [] } = {} }) =>
    Math.min(replicas.length, replicas.length - adding.length + removing.length),
  );
  return { partitions: partitions.length, [replicasKey]: Math.min(...new Set(sizes)) };
}

/** What is new or has grown is no loss. A new setting, a new quota or a new DENY takes something away. */
function isLoss(
  difference: Difference,
  before: ClusterDescription,
  after: ClusterDescription,
  expired: readonly string[],
): boolean {
  const { kind, name = '', property, change, acl } = difference;
  if (kind === 'ACL') return change === 'missing' || (before.acls !== null && acl?.permission === 'DENY');
  if (kind === 'group' && change === 'missing' && expired.includes(name))
    // If all groups are gone, that was no expiry.
    return Object.keys(before.groups).every((group) => !Object.hasOwn(after.groups, group));
  if (property === undefined) return change === 'missing';
  if (kind === 'topic' && ['partitions', replicasKey].includes(property)) return !hasGrown(difference);
  if (kind === 'configuration' && property === 'min.insync.replicas') return !enablesElr(before, after);
  return !isThrottle(property);
}

/** The tools for reassignments set and remove these. */
const isThrottle = (key: string) =>
  key.includes('.throttled.') || key === 'replica.alter.log.dirs.io.max.bytes.per.second';

/** Kafka then sets `min.insync.replicas` for the cluster, and removes it from single brokers (KIP-966). */
function enablesElr(before: ClusterDescription, after: ClusterDescription): boolean {
  const [was, is] = [before, after].map(
    ({ features }) => features.get('eligible.leader.replicas.version') ?? 0,
  );
  return was === 0 && is !== 0;
}

/** @returns the moves that began during the watch, and those that began before it */
function countMoves(before: ClusterDescription, after: ClusterDescription): [Difference[], Difference[]] {
  const now = new Map(after.topics.map(({ name, partitions }) => [name, partitions]));
  const moved = before.topics.flatMap(({ name, partitions }) =>
    partitions.filter((was, index) => `${listHosts(now.get(name)?.[index] ?? was)}` !== `${listHosts(was)}`),
  );
  const earlier = moved.filter(({ reassignment }) => reassignment).length;
  const describe = (count: number, format: (partitions: string) => string): Difference[] =>
    count === 0 ? [] : [{ text: format(pluralize(count, 'partition')) }];
  return [
    describe(moved.length - earlier, (partitions) => `replicas of ${partitions} moved`),
    describe(
      earlier,
      (partitions) => `a reassignment of ${partitions} that began before the watch has ended`,
    ),
  ];
}
