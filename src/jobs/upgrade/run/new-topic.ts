/** Finds out what a topic gets if its creator specifies only the name. */

import type { Admin } from '../../../kafka/requests/admin.ts';
import { sendRequest } from '../../../kafka/requests/apis.ts';
import { fetchConfigs } from '../../../kafka/requests/configuration.ts';
import {
  fetchMetadata,
  type Request,
  requestTimeoutMs,
  sendTo,
  sendWithRetries,
} from '../../../kafka/requests/request.ts';
import { createTopic } from '../../../kafka/requests/topics.ts';
import type { Properties } from '../../../model/cluster/description.ts';

const useDefault = -1;

/**
 * Creates a topic, describes it, and deletes it.
 * @throws EnvironmentError if the topic cannot be created or described within a minute
 */
export async function tryNewTopic({ connections }: Admin, name: string): Promise<Properties> {
  await createTopic(connections, { name, partitions: useDefault, replicationFactor: useDefault, config: {} });
  const describe: Request<Properties> = async (connection) => {
    const { topics } = await fetchMetadata(connection, [name]);
    const partitions = topics.find((topic) => topic.name === name)?.partitions ?? [];
    if (partitions.length === 0) throw new Error('the broker does not know the topic');
    const [config] = await fetchConfigs(connection, [{ topic: name }]);
    // Kafka 3 ignores this setting, and a migration removes it from the brokers.
    const settings = [...config!].filter(([key]) => key !== 'message.format.version');
    return {
      'partition count': partitions.length,
      'replication factor': partitions[0]!.replicaNodes.length,
      ...Object.fromEntries(settings.map(([key, { value }]) => [key, value])),
    };
  };
  const found = await sendWithRetries(connections, 'any', `topic ${name} cannot be described`, describe);
  // The user's brokers may forbid the deletion, and an empty topic does no harm.
  await sendTo(connections, 'controller', (connection) =>
    sendRequest(connection, 'DeleteTopics', [{ name }], requestTimeoutMs),
  ).catch(() => {});
  return found;
}
