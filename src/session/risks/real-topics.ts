/** The team's topics with their effective settings, Kafka's internal topics included. */

import { matchPatterns } from '../../base/text/patterns.ts';
import { findClientTraits } from '../../kafka/access/client-settings.ts';
import type { PropertiesFile } from '../../kafka/access/properties-file.ts';
import { listStateTopics } from '../../kafka/access/state-topics.ts';
import type { TopicSpec } from '../../kafka/requests/topics.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import {
  type DescribedPartition,
  defaultDeleteRetentionMs,
  defaultMaxMessageBytes,
} from '../../model/cluster/description.ts';
import type { Replication } from '../../model/cluster/min-isr.ts';
import { brokerRiskForms, explainWrongValue } from '../../model/cluster/setting-forms.ts';

export interface RealTopic extends Replication {
  name: string;
  isInternal: boolean;
  /** It may not exist, or may have other replicas than the brokers' settings suggest. */
  isAssumed?: boolean;
  /** If not, inherited settings have Kafka's defaults here. */
  hasKnownSettings: boolean;
  allowsUncleanElection: boolean;
  maxMessageBytes: number;
  /** Its `delete.retention.ms`. Missing if the topic is not compacted. */
  tombstoneRetentionMs?: number;
  partitionCount: number;
  /** Empty if the file does not list them. */
  partitions: readonly DescribedPartition[];
}

/** What a topic without settings of its own gets. A value is missing if the files do not tell. */
export interface TopicDefaults {
  replicationFactor: number | undefined;
  minIsr: number | undefined;
  allowsUncleanElection: boolean;
}

/** @param added the settings of brokers and controllers that only the project file has */
export function listRealTopics(
  files: SetupFiles,
  added: Readonly<Record<string, string>>,
  clients: readonly PropertiesFile[] = [],
): RealTopic[] {
  const { brokerConfig, topics = [], internalTopics = [], partitions = [] } = files;
  const written = { ...brokerConfig?.settings, ...added };
  // The other values are listed as not checked.
  const ofBrokers = Object.fromEntries(
    Object.entries(written).filter(([key, value]) => !explainWrongValue(brokerRiskForms, key, value)),
  );
  const isMinIsrUnread = written['min.insync.replicas'] !== ofBrokers['min.insync.replicas'];
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  // `kafka-topics.sh` prints the inherited settings too, and so does `init` if it may read them.
  const unread = new Set(files.origin?.unreadTopics);
  const areDefaultsKnown =
    (brokerConfig !== undefined && !brokerConfig.unread && !isMinIsrUnread) || partitions.length > 0;
  const resolve = (topic: TopicSpec, isInternal: boolean): RealTopic => {
    const { name, config } = topic;
    // A manifest can ask for more replicas than there are brokers.
    const replicationFactor = Math.min(topic.replicationFactor, brokerConfig?.cluster?.brokers || Infinity);
    const read = (key: string, brokerKey = key): string | undefined => config[key] ?? ofBrokers[brokerKey];
    return {
      name,
      isInternal,
      replicationFactor,
      hasKnownSettings: !unread.has(name) && (areDefaultsKnown || read('min.insync.replicas') !== undefined),
      minIsr: Number(read('min.insync.replicas') ?? 1),
      allowsUncleanElection: read('unclean.leader.election.enable')?.trim().toLowerCase() === 'true',
      maxMessageBytes: Number(read('max.message.bytes', 'message.max.bytes') ?? defaultMaxMessageBytes),
      ...(read('cleanup.policy', 'log.cleanup.policy')?.includes('compact') && {
        tombstoneRetentionMs: Number(
          read('delete.retention.ms', 'log.cleaner.delete.retention.ms') ?? defaultDeleteRetentionMs,
        ),
      }),
      partitionCount: topic.partitions,
      partitions: byTopic.get(name) ?? [],
    };
  };
  const hasTransactions = clients.some((file) => findClientTraits(file, false).hasTransactionalId);
  const inferred = [
    ...(brokerConfig === undefined ? [] : inferInternalTopics(ofBrokers, hasTransactions)),
    // Somebody may have created them by hand, and a stateless topology has none.
    ...clients.flatMap(listStateTopics).map((topic) => ({ ...topic, partitions: 0, isAssumed: true })),
  ];
  const listed = [...topics, ...internalTopics].map(({ name }) => name);
  return [
    ...topics.map((topic) => resolve(topic, false)),
    ...internalTopics.map((topic) => resolve(topic, true)),
    ...inferred
      .filter(({ name }) => !listed.some(matchPatterns([name])))
      .map(({ isAssumed, ...topic }) => ({
        ...resolve(topic, true),
        isAssumed,
        // The brokers' defaults say too little about a topic that may not exist.
        ...(isAssumed && { hasKnownSettings: 'min.insync.replicas' in topic.config }),
      })),
  ];
}

/** @param added as in `listRealTopics` */
export function findTopicDefaults(
  { brokerConfig }: SetupFiles,
  added: Readonly<Record<string, string>>,
): TopicDefaults | undefined {
  if (brokerConfig === undefined) return undefined;
  const written = { ...brokerConfig.settings, ...added };
  const readCount = (key: string): number | undefined =>
    Number(written[key] ?? (brokerConfig.unread ? undefined : 1)) || undefined;
  return {
    replicationFactor: readCount('default.replication.factor'),
    minIsr: readCount('min.insync.replicas'),
    allowsUncleanElection: written['unclean.leader.election.enable']?.trim().toLowerCase() === 'true',
  };
}

/** As Kafka would create them today. */
function inferInternalTopics(
  settings: Readonly<Record<string, string>>,
  hasTransactions: boolean,
): (TopicSpec & { isAssumed: boolean })[] {
  const offsetReplicas = settings['offsets.topic.replication.factor'];
  return [
    {
      name: '__consumer_offsets',
      partitions: 0,
      replicationFactor: Number(offsetReplicas ?? 3),
      config: {},
      // Nearly every cluster has consumer groups, but a file without the setting can be an excerpt.
      isAssumed: offsetReplicas === undefined,
    },
    {
      name: '__transaction_state',
      partitions: 0,
      replicationFactor: Number(settings['transaction.state.log.replication.factor'] ?? 3),
      config: { 'min.insync.replicas': settings['transaction.state.log.min.isr'] ?? '2' },
      isAssumed: !hasTransactions,
    },
  ];
}
