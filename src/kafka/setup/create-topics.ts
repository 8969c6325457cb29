import type { SetupTopic } from '../../model/cluster/setup.ts';
import type { Admin } from '../requests/admin.ts';
import { retryRequest } from '../requests/request.ts';

/** A cluster that an earlier run has used has the topics already. */
export async function createMissingTopics(admin: Admin, topics: readonly SetupTopic[] = []): Promise<void> {
  for (const topic of topics) {
    const { name } = topic;
    const { partitions } = await retryRequest(`topic ${name} cannot be described`, () =>
      admin.topicState(name),
    );
    if (partitions.length === 0) await admin.createTopic(topic);
  }
}
