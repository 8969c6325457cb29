import { EnvironmentError } from '../../base/errors.ts';
import { type Admin, openAdmin } from '../../kafka/requests/admin.ts';
import { deleteGroups, deleteTopics } from '../../kafka/requests/own-resources.ts';
import { fetchMetadata } from '../../kafka/requests/request.ts';
import { type Access, accessThrough } from '../../model/cluster/access.ts';
import { explainSilence } from './health.ts';
import type { CreatedResources } from './running-watches.ts';

/**
 * @param connected an admin whose connections are open, and so survive a change of the password
 * @throws EnvironmentError if the topic stays; at once if no broker answers
 */
export async function deleteResources(
  access: Access,
  resources: CreatedResources,
  connected?: Admin,
): Promise<void> {
  const { clusterId, topics, groups } = resources;
  await using cleanUp = new AsyncDisposableStack();
  const admins = [
    ...access.bootstrapServers.map((server) =>
      cleanUp.use(openAdmin(accessThrough(access, server), 'kafka-chaos')),
    ),
    ...(connected === undefined ? [] : [connected]),
  ];
  const describe = async (admin: Admin) => ({
    admin,
    metadata: await admin.connections.sendToAny((connection) => fetchMetadata(connection, [])),
  });
  const found = await Promise.any(admins.map(describe)).catch(({ errors }: AggregateError) => {
    // Kafka forgets groups without members by itself.
    if (topics.length === 0) return undefined;
    throw new EnvironmentError(
      `topic ${topics.join(', ')} cannot be deleted: ${explainSilence(errors[0], access)}`,
    );
  });
  // The same address can have a new cluster by now.
  if (found?.metadata.clusterId !== clusterId) return;
  const { admin } = found;
  const all = await admin.connections.sendToAny((connection) => fetchMetadata(connection, null));
  const ofNewBrokers = all.topics
    .map(({ name }) => name!)
    .filter((name) => topics.some((topic) => name.startsWith(`${topic}-`)));
  await deleteTopics(admin, [...topics, ...ofNewBrokers]);
  await deleteGroups(admin, groups);
}
