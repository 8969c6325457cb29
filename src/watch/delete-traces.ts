import { EnvironmentError } from '../base/errors.ts';
import { type Access, accessThrough } from '../cluster/access.ts';
import { openAdmin } from '../kafka/admin.ts';
import { deleteGroups, deleteTopics } from '../kafka/own-resources.ts';
import type { Traces } from './journal.ts';

/** @throws EnvironmentError if the topic stays; at once if no broker answers */
export async function deleteTraces(access: Access, { clusterId, topics, groups }: Traces): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const admins = access.bootstrapServers.map((server) =>
    cleanUp.use(openAdmin(accessThrough(access, server), 'kafka-chaos')),
  );
  const found = await Promise.any(
    admins.map(async (admin) => ({ admin, id: await admin.clusterId() })),
  ).catch(() => undefined);
  // Kafka forgets groups without members by itself.
  if (found === undefined && topics.length > 0)
    throw new EnvironmentError(`topic ${topics.join(', ')} cannot be deleted: no broker answers`);
  // The same address can have a new cluster by now.
  if (found?.id !== clusterId) return;
  await deleteTopics(found.admin, topics);
  await deleteGroups(found.admin, groups);
}
