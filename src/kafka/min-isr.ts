import type { BrokerConnections } from './broker-connections.ts';
import { fetchTopicConfigs } from './configuration.ts';

const topicsPerRequest = 100;

/** Reads `min.insync.replicas` of the topics whose configuration can be read. @throws Error if no broker answers */
export async function fetchMinIsr(
  { connections }: { connections: BrokerConnections },
  topics: readonly string[],
): Promise<Map<string, number>> {
  const found = new Map<string, number>();
  for (let at = 0; at < topics.length; at += topicsPerRequest) {
    const some = topics.slice(at, at + topicsPerRequest);
    const configs = await connections.sendToAny((connection) =>
      fetchTopicConfigs(connection, some, ['min.insync.replicas']),
    );
    for (const [topic, config] of configs)
      found.set(topic, Number(config.get('min.insync.replicas')?.value ?? 1));
  }
  return found;
}
