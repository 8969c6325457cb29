/** Reads a running cluster. It never looks up a coordinator, because that creates the offsets topic. */

import type { Say } from '../../base/say.ts';
import { accessAt } from '../../drivers/attached/access.ts';
import { type FoundCluster, findClusterWith } from '../../drivers/attached/find-cluster.ts';
import type { Kubectl } from '../../drivers/attached/kubernetes/kubectl.ts';
import {
  findNamespaceAccess,
  type WantedCluster,
} from '../../drivers/attached/kubernetes/namespace-access.ts';
import { findKafka, listParts } from '../../drivers/attached/kubernetes/strimzi/resources.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { type Config, describeConfig, fetchTopicConfigs } from '../../kafka/requests/configuration.ts';
import { hasKafkaController } from '../../kafka/requests/kafka-version.ts';
import { fetchMetadata, ifAvailable, type Request, sendWithRetries } from '../../kafka/requests/request.ts';
import { findVisibility } from '../../kafka/requests/visibility.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import type { ClusterState } from '../../kafka/setup/cluster-state.ts';
import type { StrimziCluster } from '../../kafka/setup/strimzi/kafka.ts';
import { defaultMaxMessageBytes } from '../../session/risks/real-topics.ts';
import type { Properties } from './original.ts';
import { type ReadState, readState } from './read-state.ts';

export interface ReadTopic {
  name: string;
  isInternal: boolean;
  /** The broker ids of each partition, in the order of the partitions. */
  replicas: number[][];
  /** The same for the ISR, which begins with the leader here. It is empty without a leader. */
  inSync: number[][];
  /** Its own overrides; undefined if the login may not read them. */
  config: Properties | undefined;
  /** The values of `decisiveSettings`, wherever they come from. */
  effective?: Properties | undefined;
}

export interface ClusterContents {
  /** What is configured on each broker, statically or dynamically; empty if the login may not read it. */
  brokerSettings: Properties[];
  topics: ReadTopic[];
  canSeeAllTopics: boolean;
}

export interface ReadCluster
  extends ClusterContents,
    Pick<FoundCluster, 'id' | 'release' | 'otherService' | 'topology' | 'access'> {
  strimzi?: StrimziCluster | undefined;
  state?: ClusterState;
  reassignments?: ReadState['reassignments'];
}

/** The settings of a topic that decide which failures it survives. */
export const decisiveSettings = [
  { key: 'min.insync.replicas', brokerKey: 'min.insync.replicas', byDefault: '1' },
  { key: 'unclean.leader.election.enable', brokerKey: 'unclean.leader.election.enable', byDefault: 'false' },
  { key: 'max.message.bytes', brokerKey: 'message.max.bytes', byDefault: `${defaultMaxMessageBytes}` },
];

/** @param wanted has an address or a namespace */
export async function readCluster(wanted: WantedCluster, say: Say): Promise<ReadCluster> {
  const { address = '', namespace, clientConfig } = wanted;
  const inNamespace = namespace === undefined ? undefined : await findNamespaceAccess(namespace, wanted, say);
  const { bootstrapServers, ...security } =
    inNamespace?.access ?? (await accessAt([address], { clientConfig }, say));
  const kafka = inNamespace?.kubernetes.strimzi?.kafka;
  const strimzi = kafka === undefined ? undefined : await readStrimzi(inNamespace!.kubectl, kafka, say);
  const found = await findClusterWith(bootstrapServers.join(), security, say);
  await using admin = openAdmin(found.access, 'kafka-chaos-init');
  const ids = found.brokers.map(({ id }) => id);
  const contents = await readContents(admin, ids);
  const { reassignments, ...state } = await readState(admin.connections, contents.brokerSettings);
  const isKafka = strimzi !== undefined || isLikeKafka(found, contents);
  const otherService = found.otherService ?? (isKafka ? undefined : 'a Kafka-compatible service');
  return {
    ...found,
    otherService,
    strimzi,
    ...contents,
    reassignments,
    state: { ...state, operator: strimzi?.operator },
  };
}

function isLikeKafka({ offer }: FoundCluster, { topics, brokerSettings }: ClusterContents): boolean {
  // In Apache Kafka, every partition has a replica.
  if (topics.some(({ replicas }) => replicas.every(({ length }) => length === 0))) return false;
  // A gateway in front of Apache Kafka can hide requests, but the settings still show the mode.
  return (
    hasKafkaController(offer) ||
    brokerSettings.some((each) => each['process.roles'] || each['zookeeper.connect'])
  );
}

/** Brokers report neither their exact version nor their storage. */
export async function readStrimzi(
  kubectl: Kubectl,
  name: string,
  say: Say,
): Promise<StrimziCluster | undefined> {
  const { pools } = await listParts(kubectl, name).catch((error: Error) => {
    say(`the node pools could not be read: ${error.message}`);
    return { pools: [] };
  });
  return parseBrokerFile(JSON.stringify({ items: [await findKafka(kubectl, name), ...pools] }), 'kafka.json')
    .cluster;
}

export async function readContents(admin: Admin, brokers: readonly number[]): Promise<ClusterContents> {
  return {
    brokerSettings: (await ifAvailable(readBrokerSettings(admin, brokers))) ?? [],
    topics: await readAllTopics(admin),
    canSeeAllTopics: (await findVisibility(admin.connections)).allTopics,
  };
}

async function readBrokerSettings(admin: Admin, brokers: readonly number[]): Promise<Properties[]> {
  const ofAll = await ifAvailable(describeConfig(admin, 'all-brokers'));
  const settings: Properties[] = [];
  for (const broker of brokers) {
    const config = await describeConfig(admin, { broker });
    settings.push(selectValues(config, (key) => Boolean(config.get(key)!.isStatic || ofAll?.has(key))));
  }
  return settings;
}

/** Kafka describes every setting of each topic, so this keeps a response to some thousand entries. */
const topicsPerRequest = 100;

async function readAllTopics({ connections }: Admin): Promise<ReadTopic[]> {
  const ask = <T>(request: Request<T>): Promise<T> =>
    sendWithRetries(connections, 'any', 'the topics cannot be read', request);
  const metadata = await ask((connection) => fetchMetadata(connection, null));
  // A topic has no partitions while it is being created or deleted.
  const listed = metadata.topics.filter(({ partitions }) => partitions.length > 0);
  const topics: ReadTopic[] = [];
  for (let at = 0; at < listed.length; at += topicsPerRequest) {
    const batch = listed.slice(at, at + topicsPerRequest);
    const names = batch.map(({ name }) => name!);
    const configs = await ask((connection) => fetchTopicConfigs(connection, names));
    for (const { name, isInternal, partitions } of batch) {
      const config = configs.get(name!);
      const sorted = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
      topics.push({
        name: name!,
        isInternal,
        replicas: sorted.map(({ replicaNodes }) => replicaNodes),
        inSync: sorted.map(({ leaderId, isrNodes }) =>
          leaderId < 0 ? [] : [...new Set([leaderId, ...isrNodes])],
        ),
        config: config && selectValues(config),
        effective: config && selectValues(config, (key) => decisiveSettings.some((each) => each.key === key)),
      });
    }
  }
  return topics;
}

/** Selects the overrides. Kafka returns no value for a secret, or for a setting of a plug-in. */
function selectValues(config: Config, isAlsoWanted: (key: string) => boolean = () => false): Properties {
  return Object.fromEntries(
    [...config].flatMap(([key, { value, isOverridden }]) =>
      value !== null && (isOverridden || isAlsoWanted(key)) ? [[key, value]] : [],
    ),
  );
}
