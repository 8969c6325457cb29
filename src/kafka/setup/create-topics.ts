import type { Admin } from '../requests/admin.ts';
import { fetchMetadata, sendWithRetries } from '../requests/request.ts';
import { createTopicsTogether, type TopicSpec } from '../requests/topics.ts';

/**
 * A cluster that an earlier run has used has the topics already.
 * @throws UsageError if Kafka refuses one of the topics
 */
export async function createMissingTopics(
  { connections }: Admin,
  topics: readonly TopicSpec[] = [],
): Promise<void> {
  if (topics.length === 0) return;
  const metadata = await sendWithRetries(connections, 'any', 'the topics cannot be listed', (connection) =>
    fetchMetadata(connection, null),
  );
  const existing = new Set(metadata.topics.map(({ name }) => name));
  await createTopicsTogether(
    connections,
    topics.filter(({ name }) => !existing.has(name)),
  );
}
