/** Turns what was read from a running cluster into the files of a project. */

import { pluralize, shortenList, wrapText } from '../../base/text/words.ts';
import { formatProperties } from '../../kafka/access/client-files.ts';
import { isOwn } from '../../kafka/requests/own-resources.ts';
import { getMechanism, getProtocol } from '../../model/cluster/access.ts';
import { unknownRelease } from '../../model/cluster/mode.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import { combineBrokerSettings, countReplicas } from './broker-settings.ts';
import { type FoundSetup, findCoordination, type Original, type Properties } from './original.ts';
import { selectPortable } from './portable-settings.ts';
import type { ReadCluster, ReadTopic } from './read-cluster.ts';

export const copiedPaths = {
  brokerConfig: 'kafka-chaos/server.properties',
  topics: 'kafka-chaos/topics.txt',
  clientConfig: 'kafka-chaos/client.properties',
} as const;

export function copyCluster(cluster: ReadCluster, clientSettings: Properties): FoundSetup {
  const { settings, leftOut, notes } = combineBrokerSettings(cluster);
  const topics = cluster.topics.filter(isOfTeam).sort((a, b) => (a.name < b.name ? -1 : 1));
  const ofClients = selectPortable(clientSettings);
  const setup: FoundSetup = {
    original: describeOriginal(cluster),
    paths: {},
    files: [],
    notes: [...explainGaps(cluster, topics), ...notes],
  };
  const add = (option: keyof typeof copiedPaths, count: number, noun: string, text: string): void => {
    // The readers refuse a file without content.
    if (count === 0) return;
    setup.paths[option] = copiedPaths[option];
    setup.files.push({ path: copiedPaths[option], text, summary: pluralize(count, noun) });
  };
  const comments = [
    'The static and dynamic settings of your brokers. Kafka does not report secrets or settings of plug-ins.',
    ...notes,
    ...(leftOut.length > 0 ? [`Left out, because they belong to your cluster: ${leftOut.join(', ')}`] : []),
  ];
  const header = wrapText(comments.join('\n'), 108).map((line) => `# ${line}\n`);
  const brokerText = header.join('') + formatProperties(settings);
  add('brokerConfig', Object.keys(settings).length, 'broker setting', brokerText);
  add('topics', topics.length, 'topic', topics.map(formatTopic).join(''));
  add('clientConfig', Object.keys(ofClients).length, 'client setting', formatProperties(ofClients));
  return setup;
}

/** Kafka does not mark the topic of tiered storage as internal. */
const isOfTeam = ({ name, isInternal }: ReadTopic): boolean =>
  !isInternal && !isOwn(name) && name !== '__remote_log_metadata';

/** As `kafka-topics.sh --describe` prints it: thousands of such lines are read much faster than YAML. */
function formatTopic(topic: ReadTopic): string {
  const configs = Object.entries(selectPortable(topic.config ?? {})).map((entry) => entry.join('='));
  const line = `Topic: ${topic.name}\tPartitionCount: ${topic.replicas.length}\tReplicationFactor: ${countReplicas(topic)}\tConfigs: ${configs.sort().join()}`;
  return `${line.trimEnd()}\n`;
}

/** The metadata lists only the brokers that are running, but the others still have replicas. */
function findStoppedBrokers({ topics, topology }: ReadCluster): number[] {
  const running = new Set(findNodes(topology, 'broker').map(({ id }) => id));
  return [...new Set(topics.flatMap(({ replicas }) => replicas.flat())).difference(running)];
}

function describeOriginal(cluster: ReadCluster): Original {
  const { release, topology, access, brokerSettings } = cluster;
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
    brokers: brokers.length + findStoppedBrokers(cluster).length,
    voters: findNodes(topology, 'controller').length || configured.voters,
    racks: spread.map(({ rack }) => rack ?? null),
    security: [getProtocol(access), getMechanism(access)].filter(Boolean).join(':'),
  };
}

function explainGaps(cluster: ReadCluster, topics: readonly ReadTopic[]): string[] {
  const unread = topics.filter(({ config }) => config === undefined).map(({ name }) => name);
  const stopped = findStoppedBrokers(cluster);
  return [
    cluster.brokerSettings.length === 0 &&
      `The broker settings could not be read, so the test cluster uses Kafka's defaults. Use a login with DescribeConfigs permission on the cluster, or set "broker-config" to your server.properties.`,
    unread.length > 0 &&
      `The settings of ${pluralize(unread.length, 'topic')} could not be read (${shortenList(unread.join(', '), 3)}). The login needs DescribeConfigs permission on each topic.`,
    !cluster.canSeeAllTopics &&
      'Topics may be missing, because the login does not have Describe permission on all topics.',
    cluster.canSeeAllTopics && topics.length === 0 && 'The cluster has no topics to copy.',
    stopped.length > 0 &&
      `The racks and settings of brokers that are down (id ${stopped.join(', ')}) are unknown, so check "zones".`,
  ].filter((note) => note !== false);
}
