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
import { findVisibility } from '../../kafka/requests/acls.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { sendRequest } from '../../kafka/requests/apis.ts';
import type { BrokerConnections } from '../../kafka/requests/broker-connections.ts';
import { describeConfig } from '../../kafka/requests/configuration.ts';
import {
  addReassignments,
  fetchReassignments,
  fetchTopics,
  type Reassignment,
  selectValues,
} from '../../kafka/requests/describe-cluster.ts';
import { fetchFeatures } from '../../kafka/requests/features.ts';
import { hasKafkaController } from '../../kafka/requests/kafka-version.ts';
import { ifAvailable, sendWithRetries } from '../../kafka/requests/request.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import type { ClusterState } from '../../kafka/setup/cluster-state.ts';
import type { StrimziCluster } from '../../kafka/setup/strimzi/kafka.ts';
import type { ByName, DescribedTopic } from '../../model/cluster/description.ts';
import type { Properties } from './original.ts';

export interface ClusterContents {
  /** What is configured on each broker, statically or dynamically; empty if the login may not read it. */
  brokerSettings: Properties[];
  topics: DescribedTopic[];
  canSeeAllTopics: boolean;
}

export interface ReadCluster
  extends ClusterContents,
    Pick<FoundCluster, 'id' | 'release' | 'otherService' | 'topology' | 'access'> {
  strimzi?: StrimziCluster | undefined;
  state?: ClusterState;
}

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
    topics: addReassignments(contents.topics, reassignments),
    state: { ...state, operator: strimzi?.operator },
  };
}

function isLikeKafka({ offer }: FoundCluster, { topics, brokerSettings }: ClusterContents): boolean {
  // In Apache Kafka, every partition has a replica.
  if (topics.some(({ partitions }) => partitions.every(({ replicas }) => replicas.length === 0)))
    return false;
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
  const brokerSettings = (await ifAvailable(readBrokerSettings(admin, brokers))) ?? [];
  const topics = await sendWithRetries(admin.connections, 'any', 'the topics cannot be read', (connection) =>
    fetchTopics(connection),
  );
  return {
    brokerSettings,
    // A topic has no partitions while it is being created or deleted.
    topics: topics.filter(({ partitions }) => partitions.length > 0),
    canSeeAllTopics: (await findVisibility(admin.connections)).allTopics,
  };
}

async function readBrokerSettings(admin: Admin, brokers: readonly number[]): Promise<Properties[]> {
  const ofAll = await ifAvailable(describeConfig(admin, 'all-brokers'));
  const settings: Properties[] = [];
  for (const broker of brokers) {
    const config = await describeConfig(admin, { broker });
    const values = selectValues(
      config,
      (entry, key) => entry.isOverridden || entry.isStatic || ofAll?.has(key),
    );
    settings.push(omitHidden(values));
  }
  return settings;
}

/** Kafka returns no value for a secret, or for a setting of a plug-in. */
export const omitHidden = (values: ByName<string | null> = {}): Properties =>
  Object.fromEntries(Object.entries(values).filter((entry): entry is [string, string] => entry[1] !== null));

/** None of these has a secret, a user, an address or a path. */
const checkedKeys =
  /^(authorizer\.class\.name|control\.plane\.listener\.name|controller\.listener\.names|listener\.security\.protocol\.map|zookeeper\.set\.acl)$|^sasl\.mechanism\.|sasl\.enabled\.mechanisms$/;
const migrationKey = 'zookeeper.metadata.migration.enable';

/** A project works without these answers, and `upgrade` lists the missing ones as not checked. */
const ifAnswered = <T>(request: Promise<T>): Promise<T | undefined> => request.catch(() => undefined);

/** Reads what the history of a cluster has left behind, for the checks before an upgrade. */
export async function readState(
  connections: BrokerConnections,
  brokerSettings: readonly Properties[],
): Promise<ClusterState & { reassignments: Reassignment[] | undefined }> {
  const features = await ifAnswered(fetchFeatures(connections));
  const fencedBrokers = await ifAnswered(
    connections.sendToAny((connection) => sendRequest(connection, 'ListFencedBrokers')),
  );
  const reassignments = await fetchReassignments(connections);
  // A migration has begun as soon as one broker is in migration mode.
  const checked = brokerSettings
    .flatMap((settings) => Object.entries(settings))
    .filter(([key, value]) => checkedKeys.test(key) || (key === migrationKey && value === 'true'));
  return {
    features: features && Object.fromEntries(features),
    fencedBrokers,
    reassignedTopics: reassignments && [...new Set(reassignments.map(({ topic }) => topic))].sort(),
    reassignments,
    settings: Object.fromEntries(checked),
  };
}
