/** The settings of topics that decide when Kafka refuses writes, and when it deletes records. */

import type { Retention } from '../../model/cluster/partitions.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { type Config, fetchTopicConfigs } from './configuration.ts';

type Asking = { connections: BrokerConnections };

const topicsPerRequest = 100;

/**
 * Reads `min.insync.replicas` of the topics whose configuration can be read.
 * @throws Error if no broker answers
 */
export function fetchMinIsr(admin: Asking, topics: readonly string[]): Promise<Map<string, number>> {
  const key = 'min.insync.replicas';
  return fetchSettings(admin, topics, [key], (config) => Number(config.get(key)?.value ?? 1));
}

/** Reads the retention of the topics whose configuration can be read. @throws Error if no broker answers */
export function fetchRetention(admin: Asking, topics: readonly string[]): Promise<Map<string, Retention>> {
  return fetchSettings(admin, topics, ['cleanup.policy', 'retention.ms', 'retention.bytes'], (config) => {
    const deletes = config.get('cleanup.policy')?.value?.includes('delete') ?? true;
    const getLimit = (key: string) => {
      const limit = Number(config.get(key)?.value ?? -1);
      return deletes && limit >= 0 ? limit : Infinity;
    };
    return { ms: getLimit('retention.ms'), bytes: getLimit('retention.bytes') };
  });
}

/** Leaves out the topics whose configuration cannot be read. @throws Error if no broker answers */
export async function fetchSettings<T>(
  { connections }: Asking,
  topics: readonly string[],
  keys: string[],
  read: (config: Config) => T,
): Promise<Map<string, T>> {
  const found = new Map<string, T>();
  for (let at = 0; at < topics.length; at += topicsPerRequest) {
    const some = topics.slice(at, at + topicsPerRequest);
    const configs = await connections.sendToAny((connection) => fetchTopicConfigs(connection, some, keys));
    for (const [topic, config] of configs) found.set(topic, read(config));
  }
  return found;
}
