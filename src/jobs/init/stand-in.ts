/**
 * The settings with which Apache Kafka stands in for another service. That service replicates in its own
 * way, so its replicas and min.insync.replicas would give the test cluster false weaknesses.
 */

import type { DescribedTopic } from '../../model/cluster/description.ts';
import type { Properties } from './original.ts';
import { omitHidden } from './read-cluster.ts';

export const standInSettings: Properties = { 'default.replication.factor': '3', 'min.insync.replicas': '2' };

/** Kafka would refuse the topic settings that only the service has. */
const commonKeys = /^(cleanup\.policy|max\.message\.bytes|message\.timestamp\.type|retention\.(ms|bytes))$/;

export function formatStandInTopic({ name, partitions, config, effective }: DescribedTopic): string {
  const configs = Object.entries(omitHidden({ ...effective, ...config }))
    .filter(([key]) => commonKeys.test(key))
    .map((entry) => entry.join('='));
  return `Topic: ${name}\tPartitionCount: ${partitions.length}\tReplicationFactor: 3\tConfigs: ${configs.sort().join()}\n`;
}
