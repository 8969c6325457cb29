/** Turns what was read from a running cluster into the files of a project. */

import type { Gap } from '../../base/gap.ts';
import { pluralize, shortenList, wrapText } from '../../base/text/words.ts';
import { formatProperties } from '../../kafka/access/client-files.ts';
import { findCoordination } from '../../kafka/setup/coordination.ts';
import { placementKey } from '../../kafka/setup/described-partitions.ts';
import type { CopyOrigin } from '../../kafka/setup/origin.ts';
import {
  countLogDirectories,
  countVoters,
  hasLogsInTmp,
  listVoterIds,
} from '../../kafka/setup/real-nodes.ts';
import { getMechanism, getProtocol } from '../../model/cluster/access.ts';
import {
  countReplicas,
  type DescribedPartition,
  type DescribedTopic,
  decisiveSettings,
  listHosts,
} from '../../model/cluster/description.ts';
import { unknownRelease } from '../../model/cluster/mode.ts';
import { isOwn } from '../../model/cluster/partitions.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import { combineBrokerSettings } from './broker-settings.ts';
import type { FoundSetup, Original, Properties } from './original.ts';
import { selectPortable } from './portable-settings.ts';
import { omitHidden, type ReadCluster } from './read-cluster.ts';

export const copiesFolder = 'kafka-chaos';

export const copiedPaths = {
  brokerConfig: 'kafka-chaos/server.properties',
  topics: 'kafka-chaos/topics.txt',
  clientConfig: 'kafka-chaos/client.properties',
} as const;

export function copyCluster(cluster: ReadCluster, clientSettings: Properties): FoundSetup {
  const { otherService } = cluster;
  const { settings, leftOut, notes } = otherService
    ? { settings: standInSettings, leftOut: [], notes: [] }
    : combineBrokerSettings(cluster);
  const topics = cluster.topics.filter(isOfTeam).sort(byName);
  const ofClients = selectPortable(clientSettings);
  const setup: FoundSetup = {
    original: describeOriginal(cluster),
    brokerSettings: settings,
    paths: {},
    files: [],
    notes,
  };
  const add = (option: keyof typeof copiedPaths, count: number, noun: string, text: string): void => {
    // The readers refuse a file without content.
    if (count === 0) return;
    setup.paths[option] = copiedPaths[option];
    setup.files.push({ path: copiedPaths[option], text, summary: pluralize(count, noun) });
  };
  const comments = [
    otherService
      ? `The settings of the Kafka brokers that stand in for ${otherService}.`
      : 'The static and dynamic settings of your brokers. Kafka does not report secrets or settings of plug-ins.',
    ...notes,
    ...(leftOut.length > 0 ? [`Left out, because they belong to your cluster: ${leftOut.join(', ')}`] : []),
  ];
  const header = wrapText(comments.join('\n'), 108).map((line) => `# ${line}\n`);
  const brokerText = header.join('') + formatProperties(settings);
  add('brokerConfig', Object.keys(settings).length, 'broker setting', brokerText);
  const internal = cluster.topics.filter((topic) => !isOfTeam(topic) && !isOwn(topic.name)).sort(byName);
  const lines = otherService
    ? topics.map(formatStandInTopic)
    : [...topics, ...internal].map((each) => formatTopic(each, settings, cluster));
  add('topics', topics.length, 'topic', lines.join(''));
  add('clientConfig', Object.keys(ofClients).length, 'client setting', formatProperties(ofClients));
  return setup;
}

const byName = (a: DescribedTopic, b: DescribedTopic): number => (a.name < b.name ? -1 : 1);

/** Kafka does not mark the topic of tiered storage as internal. */
const isOfTeam = ({ name, isInternal }: DescribedTopic): boolean =>
  !isInternal && !isOwn(name) && name !== '__remote_log_metadata';

/** As `kafka-topics.sh --describe` prints it: thousands of such lines are read much faster than YAML. */
function formatTopic(topic: DescribedTopic, brokerSettings: Properties, cluster: ReadCluster): string {
  const [own, effective] = [omitHidden(topic.config), omitHidden(topic.effective)];
  // The copy of the broker settings can be missing or incomplete.
  const inherited = decisiveSettings.flatMap(({ key, brokerKey, byDefault }) => {
    const value = effective[key];
    return value === undefined || value === (brokerSettings[brokerKey] ?? byDefault) ? [] : [[key, value]];
  });
  const configs = Object.entries(selectPortable({ ...Object.fromEntries(inherited), ...own })).map((entry) =>
    entry.join('='),
  );
  // They tell which replicas are observers, and contain only counts and racks.
  const constraints = own[placementKey];
  if (constraints) configs.push(`${placementKey}=${constraints.replaceAll(/\s/g, '')}`);
  const line = `Topic: ${topic.name}\tPartitionCount: ${topic.partitions.length}\tReplicationFactor: ${countReplicas(topic)}\tConfigs: ${configs.sort().join()}`;
  const partitions = topic.partitions.map((each) => formatPartition(each, Boolean(constraints), cluster));
  return [line, ...partitions].map((each) => `${each.trimEnd()}\n`).join('');
}

function formatPartition(
  partition: DescribedPartition,
  hasObservers: boolean,
  { topology }: ReadCluster,
): string {
  const { topic, index, inSync, reassignment } = partition;
  const replicas = listHosts(partition);
  const isr = replicas.filter((id) => inSync.includes(id));
  const isOffline = (id: string): boolean =>
    findNodes(topology, 'broker').every((node) => `${node.id}` !== id);
  const columns = [
    `\tTopic: ${topic}\tPartition: ${index}\tLeader: ${inSync[0] ?? 'none'}\tReplicas: ${replicas}\tIsr: ${isr}`,
    // The ISR does not show whether an observer is running.
    hasObservers && `Offline: ${replicas.filter(isOffline)}`,
    reassignment && `Adding Replicas: ${reassignment.adding}\tRemoving Replicas: ${reassignment.removing}`,
  ];
  return columns.filter(Boolean).join('\t');
}

/** The metadata lists only the brokers that are running, but the others still have replicas. */
function findStoppedBrokers({ topics, topology }: ReadCluster): string[] {
  const running = new Set(findNodes(topology, 'broker').map(({ id }) => `${id}`));
  return [...new Set(topics.flatMap(({ partitions }) => partitions.flatMap(listHosts))).difference(running)];
}

function describeOriginal(cluster: ReadCluster): Original {
  const { release, otherService, topology, access, brokerSettings, strimzi, topics } = cluster;
  const security = [getProtocol(access), getMechanism(access)].filter(Boolean).join(':');
  if (otherService !== undefined) return { otherService, security };
  const brokers = findNodes(topology, 'broker');
  const combined = brokers.filter(({ roles }) => roles.includes('controller'));
  // The topology has controllers only if the login may describe the quorum.
  const configured = findCoordination(brokerSettings[0] ?? {});
  const kraftMode = combined.length > 0 ? 'kraft-combined' : (configured.mode ?? 'kraft');
  // Every node of a combined test cluster is a voter, so it must be spread like the team's voters.
  const spread = combined.length >= 3 ? combined : brokers;
  return {
    ...configured,
    ...(release !== unknownRelease && { version: release, mode: topology.mode === 'zk' ? 'zk' : kraftMode }),
    ...(strimzi?.version && { version: strimzi.version }),
    mostReplicas: topics.reduce((most, topic) => Math.max(most, countReplicas(topic)), 1),
    brokers: brokers.length + findStoppedBrokers(cluster).length,
    voters: findNodes(topology, 'controller').length || countVoters(strimzi) || configured.voters,
    racks: spread.map(({ rack }) => rack ?? null),
    security,
  };
}

/** What origin.json says about the cluster. */
export function describeCopiedCluster(
  cluster: ReadCluster,
): Pick<CopyOrigin, 'cluster' | 'state' | 'unreadTopics' | 'notChecked'> {
  const { id, topology, brokerSettings, strimzi } = cluster;
  const { otherService, version, mode, voters, security } = describeOriginal(cluster);
  // The brokers that another service lists can be mere endpoints.
  const brokers = otherService ? [] : findNodes(topology, 'broker');
  const voterIds = [
    ...findNodes(topology, 'controller').map((node) => `${node.id}`),
    ...listVoterIds(brokerSettings[0] ?? {}),
  ];
  const logDirectories = Math.max(...brokerSettings.map((each) => countLogDirectories(each) ?? 1));
  return {
    cluster: {
      id,
      otherService,
      version,
      mode,
      security,
      voters,
      racks: Object.fromEntries(brokers.map((broker) => [broker.id, broker.rack ?? null])),
      combined: brokers.map((broker) => `${broker.id}`).filter((each) => voterIds.includes(each)),
      pools: strimzi?.pools,
      hasLogsInTmp: brokerSettings.some(hasLogsInTmp),
      ...(logDirectories > 1 && { logDirectories }),
    },
    state: cluster.state,
    unreadTopics: listUnreadTopics(cluster.topics),
    notChecked: listUnread(cluster),
  };
}

const listUnreadTopics = (topics: readonly DescribedTopic[]): string[] =>
  topics.filter(({ config }) => config === undefined).map(({ name }) => name);

function listUnread({ release, topics, brokerSettings, canSeeAllTopics, strimzi }: ReadCluster): Gap[] {
  const unread = listUnreadTopics(topics);
  const orUnsupported = release === unknownRelease ? 'the brokers do not report them, or ' : '';
  const gaps: (Gap | false)[] = [
    brokerSettings.length === 0 && {
      subject: 'your broker settings',
      reason: `${orUnsupported}the login of "init" had no DescribeConfigs permission on the cluster`,
      needs: 'permissions',
    },
    unread.length > 0 && {
      subject: `the settings of ${shortenList(unread.join(', '), 3)}`,
      reason: `${orUnsupported}the login of "init" had no DescribeConfigs permission on them`,
      needs: 'permissions',
    },
    !canSeeAllTopics && {
      subject: 'topics that "init" could not see',
      reason: 'its login had no Describe permission on all topics',
      needs: 'permissions',
    },
    strimzi !== undefined &&
      strimzi.pools === undefined && {
        subject: 'your storage',
        reason: '"init" could not read the node pools',
      },
  ];
  return gaps.filter((gap) => gap !== false);
}

/**
 * The settings with which Apache Kafka stands in for another service. That service replicates in its own
 * way, so its replicas and min.insync.replicas would give the test cluster false weaknesses.
 */
const standInSettings: Properties = { 'default.replication.factor': '3', 'min.insync.replicas': '2' };

/** Kafka would refuse the topic settings that only the service has. */
const commonKeys = /^(cleanup\.policy|max\.message\.bytes|message\.timestamp\.type|retention\.(ms|bytes))$/;

function formatStandInTopic({ name, partitions, config, effective }: DescribedTopic): string {
  const configs = Object.entries(omitHidden({ ...effective, ...config }))
    .filter(([key]) => commonKeys.test(key))
    .map((entry) => entry.join('='));
  return `Topic: ${name}\tPartitionCount: ${partitions.length}\tReplicationFactor: 3\tConfigs: ${configs.sort().join()}\n`;
}
