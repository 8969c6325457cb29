/** Whether the team's topics are safe if followers leave the ISR sooner, as shorter timeouts make them. */

import type { IsrWeakness, TeamTraits } from '../../judge/formats/team-traits.ts';
import type { PropertiesFile } from '../../kafka/access/properties-file.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../kafka/setup/real-nodes.ts';
import { needsAllReplicas } from '../../model/cluster/min-isr.ts';
import { listRealTopics, type RealTopic } from './real-topics.ts';
import { formatTopics } from './rule.ts';
import { canLoseInElection, hasLowMinIsr, listPreconditions } from './rules/durability.ts';
import { selectWeakPartitions } from './rules/replicas.ts';
import { readDeclaredZones, type ZoneOptions } from './zones.ts';

/** Whether writes with acks=all fail without one of its replicas, although those with acks=1 may succeed. */
export const needsEveryFollower = (topic: RealTopic): boolean =>
  topic.minIsr > 1 && !topic.isAssumed && needsAllReplicas(selectWeakPartitions(topic));

/** @param added the broker settings of `--set` */
export function assessIsr(
  files: SetupFiles,
  added: Readonly<Record<string, string>>,
  options: ZoneOptions,
  clients: readonly PropertiesFile[] = [],
): Pick<TeamTraits, 'hasSafeMinIsr' | 'isrWeakness'> {
  const isListed = Boolean(files.topics?.length);
  const topics = listKnownTopics(files, added, clients).filter(
    ({ replicationFactor }) => replicationFactor > 1,
  );
  const report = (kind: IsrWeakness['kind'], some: readonly RealTopic[]) =>
    some.length === 0
      ? undefined
      : { hasSafeMinIsr: false, isrWeakness: { kind, topics: formatTopics(some) } };
  const nodes = findRealNodes(files);
  const zones = readDeclaredZones(options, nodes, files);
  const low = topics.filter(hasLowMinIsr);
  // A complete list of settings has Kafka's default of one replica, which says nothing about the topics.
  const isUnknown =
    topics.some(({ isInternal, hasKnownSettings }) => !isInternal && !hasKnownSettings) ||
    (!isListed && (low.length > 0 || topics.every(({ isInternal }) => isInternal)));
  const isFragile = (topic: RealTopic): boolean =>
    listPreconditions({ nodes, zones, topics: [topic] }).length > 0;
  return (
    report('no-spare-replica', topics.filter(needsEveryFollower)) ??
    report('unclean-election', topics.filter(canLoseInElection)) ??
    (isUnknown
      ? { hasSafeMinIsr: false }
      : (report('cannot-raise-min-isr', low.filter(isFragile)) ??
        report('low-min-isr', low) ?? { hasSafeMinIsr: true }))
  );
}

/** Without a list of topics, one topic stands for all that have the brokers' defaults. */
export function listKnownTopics(
  files: SetupFiles,
  added: Readonly<Record<string, string>>,
  clients: readonly PropertiesFile[] = [],
): RealTopic[] {
  if (files.topics?.length) return listRealTopics(files, added, clients);
  const replicationFactor = Number(
    { ...files.brokerConfig?.settings, ...added }['default.replication.factor'] ?? 1,
  );
  const name = "topics with the brokers' defaults";
  return listRealTopics(
    { ...files, topics: [{ name, partitions: 1, replicationFactor, config: {} }] },
    added,
    clients,
  );
}
