/** What a standby cluster lacks when the primary region is lost. */

import { max } from 'd3-array';
import { UsageError } from '../../../base/errors.ts';
import { formatCount, shortenText } from '../../../base/text/words.ts';
import type { TeamFile } from '../../../kafka/access/team-files.ts';
import { isUnresolved } from '../../../kafka/setup/broker-properties.ts';
import { defaultMaxMessageBytes } from '../../../model/cluster/description.ts';
import { hasRole } from '../../../model/cluster/team-client.ts';
import type { RealTopic } from '../../../session/risks/real-topics.ts';
import {
  formatSome,
  getNames,
  type RealSetup,
  type Rule,
  type Weakness,
} from '../../../session/risks/rule.ts';
import type { MirrorFile } from '../run/options.ts';
import { internalTopics, readEffectiveSettings, storageTopics } from '../run/properties.ts';
import { spellSetting } from '../spelling.ts';
import { isGroupExcludedByDefault, matchCopiedTopics, readFlowSetting, readMirrorFilter } from './filters.ts';

/** The topics of Kafka, of its tools and of MirrorMaker itself. The schemas of a registry are needed. */
const infrastructure =
  /^(__|_confluent|mm2-|mirrormaker2-cluster-|strimzi\.cruisecontrol\.)|(^|\.)(heartbeats|checkpoints\.internal)$/;

/** Without the copies that came from other clusters. */
export function listOwnTopics({ topics, flows = [] }: RealSetup): RealTopic[] {
  const prefixes = flows
    .filter(({ target }) => target !== flows[0]!.source)
    .map((flow) => flow.target + (readFlowSetting(flow, 'replication.policy.separator') || '.'));
  return topics.filter(
    ({ name }) => !infrastructure.test(name) && !prefixes.some((each) => name.startsWith(each)),
  );
}

export const listOutgoingFlows = ({ flows = [] }: RealSetup): MirrorFile[] =>
  flows.filter(({ source }) => source === flows[0]!.source);

const nameFlow = ({ source, target }: MirrorFile): string => `${source}->${target}`;

const keepsNames = (flow: MirrorFile): boolean =>
  readFlowSetting(flow, 'replication.policy.class')?.endsWith('.IdentityReplicationPolicy') ?? false;

const spellFilter = (flow: MirrorFile, key: 'topics' | 'groups'): string =>
  flow.file === 'strimzi' ? `${key}Pattern` : `${nameFlow(flow)}.${key}`;

export const topicsNotMirrored: Rule = {
  isPerTopic: true,
  find(setup) {
    const flows = listOutgoingFlows(setup);
    const filters = flows.flatMap((flow) => readMirrorFilter(flow, 'topic') ?? []);
    const [first] = filters;
    if (first === undefined || filters.length < flows.length) return [];
    // Such copies keep their names, and copying them back would be a loop.
    const incoming = setup.flows!.filter((flow) => flow.target === flows[0]!.source && keepsNames(flow));
    const tests = [
      ...[...flows, ...incoming].map(matchCopiedTopics),
      ...filters.map(({ isExcluded }) => isExcluded),
    ];
    const missed = getNames(listOwnTopics(setup)).filter((name) => !tests.some((matches) => matches(name)));
    const hint = /[\w-]\*/.test(first.written)
      ? '; it takes regular expressions, so write .* instead of *'
      : '';
    return Array.from(Map.groupBy(missed, first.isIncluded), ([isReserved, topics]) => ({
      failure: 'region',
      problem: `MirrorMaker does not copy ${formatSome(topics)}, because ${isReserved ? 'it excludes such names by default' : `its filter is "${shortenText(first.written, 40)}"`}`,
      remedy: isReserved
        ? 'set topics.exclude=__.*; names that end in "internal" also need MirrorMaker 4.0 (see mirror-version)'
        : `extend ${spellFilter(flows[0]!, 'topics')}${hint}`,
      topics,
    }));
  },
};

export const mirrorLoop: Rule = {
  find(setup) {
    const { flows = [] } = setup;
    const home = flows[0]?.source;
    // The default policy puts the source into the name of a copy, and so notices when a topic returns.
    const blind = flows.filter(keepsNames).map((flow) => ({ ...flow, copies: matchCopiedTopics(flow) }));
    if (blind.length < 2) return [];
    const returnsHome = (name: string): boolean => {
      const taken = blind.filter(({ copies }) => copies(name));
      const reached = new Set(taken.flatMap(({ source, target }) => (source === home ? target : [])));
      for (const alias of reached)
        for (const { source, target } of taken) if (source === alias) reached.add(target);
      return reached.has(home!);
    };
    const names = getNames(listOwnTopics(setup));
    const topics = (names.length > 0 ? names : ['every topic']).filter(returnsHome);
    if (topics.length === 0) return [];
    return [
      {
        failure: 'region',
        problem: `the flows ${formatSome(blind.map(nameFlow))} copy the records of ${formatSome(topics)} in an endless loop, which IdentityReplicationPolicy cannot detect`,
        remedy: 'copy each topic in only one direction, or use DefaultReplicationPolicy',
        topics,
      },
    ];
  },
};

/**
 * The lines that take effect. A connector prefers the line of its flow. A worker ignores that line, and
 * prefers the one without a prefix to that of its cluster.
 */
function listReplicationKeys(flow: MirrorFile): string[] {
  const find = (names: readonly string[], prefixes: readonly string[]): string[] =>
    names.flatMap(
      (name) =>
        prefixes.map((prefix) => `${prefix}${name}replication.factor`).find((key) => key in flow.settings) ??
        [],
    );
  return [
    ...find(['', ...internalTopics.map((name) => `${name}.`)], [`${nameFlow(flow)}.`, '']),
    ...find(
      storageTopics.map((name) => `${name}.`),
      ['', `${flow.target}.`],
    ),
  ];
}

export const mirrorReplicas: Rule = {
  find: (setup) =>
    listOutgoingFlows(setup).flatMap((flow): Weakness[] => {
      const keys = listReplicationKeys(flow).filter((key) => flow.settings[key] === '1');
      if (keys.length === 0) return [];
      return [
        {
          failure: 'region',
          problem: `MirrorMaker creates topics with only 1 replica (${formatSome(keys)}), so mirroring stops while one broker is down`,
          remedy:
            'set the replication factors of MirrorMaker to 3, and add replicas to the topics that exist already',
        },
      ];
    }),
};

/** A setting of the producer that writes the copies. The connector's line overrides that of the worker. */
const readProducerSetting = (flow: MirrorFile, name: string): string | undefined =>
  flow.settings[`${nameFlow(flow)}.producer.override.${name}`] ??
  flow.settings[`${flow.target}.producer.${name}`];

const spellProducerSetting = (flow: MirrorFile, name: string, value: string | number): string =>
  flow.file === 'strimzi'
    ? `producer.override.${name}: ${value} (config of sourceConnector)`
    : `${nameFlow(flow)}.producer.override.${name}=${value}`;

export const mirrorAcks: Rule = {
  find: (setup) =>
    listOutgoingFlows(setup).flatMap((flow): Weakness[] => {
      const acks = readProducerSetting(flow, 'acks');
      if (acks !== '0' && acks !== '1') return [];
      return [
        {
          failure: 'region',
          problem: `MirrorMaker writes with acks=${acks}, so if a leader of the standby cluster fails, copies are lost and never copied again`,
          remedy: `set ${spellProducerSetting(flow, 'acks', 'all')}`,
        },
      ];
    }),
};

const defaultRequestBytes = 1_048_576;
/** Kafka's own defaults differ by the header of a batch. */
const headerBytes = defaultMaxMessageBytes - defaultRequestBytes;

export const mirrorRecordSize: Rule = {
  isPerTopic: true,
  find: (setup) =>
    listOutgoingFlows(setup).flatMap((flow): Weakness[] => {
      const limit = Number(readProducerSetting(flow, 'max.request.size') ?? defaultRequestBytes);
      const copies = matchCopiedTopics(flow);
      const topics = listOwnTopics(setup).filter(
        (each) => each.maxMessageBytes > limit + headerBytes && copies(each.name),
      );
      if (topics.length === 0) return [];
      const largest = max(topics, ({ maxMessageBytes }) => maxMessageBytes)!;
      return [
        {
          failure: 'region',
          problem: `records of ${formatSome(getNames(topics))} can have ${formatCount(largest)} bytes, but MirrorMaker stops copying at the first one over ${formatCount(limit)} bytes`,
          remedy: `set ${spellProducerSetting(flow, 'max.request.size', largest)}, and allow this size in the standby cluster`,
          topics: getNames(topics),
        },
      ];
    }),
};

const withoutOffsets = 'after a failover, consumers skip records or read everything again';

export const offsetsNotMirrored: Rule = {
  find({ flows: [flow] = [], clients }) {
    if (flow === undefined) return [];
    const changes = listSyncChanges(flow);
    if (changes.length > 0) {
      const problem = `no consumer group has offsets in the standby cluster, so ${withoutOffsets}`;
      return [{ failure: 'region', problem, remedy: `set ${changes.join(' and ')}` }];
    }
    const filter = readMirrorFilter(flow, 'group');
    const group = findGroup(clients);
    if (!filter || !group) return [];
    const exclusions = flow.file === 'strimzi' ? 'groupsExcludePattern' : `${nameFlow(flow)}.groups.exclude`;
    const remedies = [
      (!filter.isIncluded(group) || filter.isExcluded(group)) &&
        `add the group to ${spellFilter(flow, 'groups')}, and do not exclude it`,
      isGroupExcludedByDefault(flow, group) &&
        `set ${exclusions} to a list that does not match the group; the default is "console-consumer-.*, connect-.*, __.*"`,
    ].filter((remedy) => remedy !== false);
    if (remedies.length === 0) return [];
    const problem = `MirrorMaker does not copy the offsets of group ${group}, so ${withoutOffsets}`;
    return [{ failure: 'region', problem, remedy: remedies.join(': ') }];
  },
};

/** The changes that turn on the sync of offsets. A placeholder needs none, and is listed as not checked. */
function listSyncChanges(flow: MirrorFile): string[] {
  const settings = readEffectiveSettings(flow, flow.settings);
  const isOff = (value = ''): boolean => /^false$/i.test(value);
  const isStrimzi = flow.file === 'strimzi';
  const offsetSyncs = 'emit.offset-syncs.enabled';
  return [
    // A connector that is missing, paused or stopped is read as one that emits nothing.
    isStrimzi && isOff(settings['emit.checkpoints.enabled']) && 'state: running (in checkpointConnector)',
    ...(['emit.checkpoints', 'sync.group.offsets'] as const).flatMap((task) => [
      isOff(settings[`${task}.enabled`]) && spellSetting(flow, `${task}.enabled`, 'true'),
      Number(settings[`${task}.interval.seconds`]) < 0 &&
        spellSetting(flow, `${task}.interval.seconds`, '60'),
    ]),
    isOff(readFlowSetting(flow, offsetSyncs)) &&
      (isStrimzi
        ? `${offsetSyncs}: true (config of sourceConnector)`
        : `${nameFlow(flow)}.${offsetSyncs}=true`),
  ].filter((change) => change !== false);
}

/** @returns undefined if the file names no consumer group, and null if the id cannot be interpreted */
export function findGroup(files: readonly TeamFile[] = []): string | null | undefined {
  const clients = files.find((file) => hasRole(file, 'consumer'));
  // The group of Kafka Connect's workers has no offsets.
  if (clients?.names.includes('offset.storage.topic')) return undefined;
  const key = clients?.names.find((name) => /(^|\.)(group|application)\.id$/.test(name));
  try {
    const id = key && clients!.get(key);
    return id && (isUnresolved(id) || /["'“‘;\s]/.test(id)) ? null : id;
  } catch (error) {
    // A placeholder for a variable that only production has.
    if (error instanceof UsageError) return null;
    throw error;
  }
}
