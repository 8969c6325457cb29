/** Finds the internal topics that cannot be written while one broker restarts. */

import { matchPatterns } from '../../../base/text/patterns.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import type { Finding } from './finding.ts';

interface InternalTopic {
  name: string;
  consequence: string;
  /** The broker settings with which Kafka creates the topic. */
  replicasKey?: string;
  minIsrKey?: string;
}

const internal: readonly InternalTopic[] = [
  {
    name: '__consumer_offsets',
    consequence: 'consumer groups cannot commit offsets',
    replicasKey: 'offsets.topic.replication.factor',
  },
  {
    name: '__transaction_state',
    consequence: 'transactions stop',
    replicasKey: 'transaction.state.log.replication.factor',
    minIsrKey: 'transaction.state.log.min.isr',
  },
  { name: '__share_group_state', consequence: 'share groups stop' },
  { name: '__remote_log_metadata', consequence: 'tiered storage stops' },
];

const defaultReplicas = 3;

export function checkInternalTopics({
  brokerConfig,
  internalTopics = [],
  acceptedTopics = [],
}: SetupFiles): Finding[] {
  const settings = brokerConfig?.settings ?? {};
  return internal.flatMap(({ name, consequence, replicasKey, minIsrKey }): Finding | [] => {
    const listed = internalTopics.find((topic) => topic.name === name);
    const written = replicasKey && settings[replicasKey];
    const replicas = listed?.replicationFactor ?? Number(replicasKey && (written ?? defaultReplicas));
    const ofBrokers = minIsrKey && !listed ? (settings[minIsrKey] ?? 2) : settings['min.insync.replicas'];
    const minIsr = Number(listed?.config['min.insync.replicas'] ?? ofBrokers ?? 1);
    const isFragile = replicas === 1 || minIsr >= replicas;
    if (!isFragile || matchPatterns(acceptedTopics)(name)) return [];
    const cause = replicas === 1 ? 'has only 1 replica' : `requires ${minIsr} of ${replicas} replicas`;
    const problem = `${name} ${cause}, so ${consequence} while a broker restarts`;
    const remedy = `give ${name} more replicas than its min.insync.replicas`;
    if (listed) return { severity: 'blocking', problem, remedy };
    return {
      // Nearly every cluster has consumer groups, but many have no transactions.
      // A file without the setting can be an excerpt.
      severity: name === '__consumer_offsets' && written ? 'blocking' : 'required',
      problem: `according to ${written ? '' : 'the default of '}${replicasKey}, ${problem}`,
      remedy: `${remedy}, if the topic exists, and list it in --topics`,
    };
  });
}
