/**
 * What a login can see. Kafka leaves the topics and groups that it may not describe out of its lists, without
 * an error.
 */
import { randomUUID } from 'node:crypto';
import type { BrokerConnections } from './broker-connections.ts';
import { fetchOffsets } from './group-offsets.ts';
import { fetchMetadata, ifAllowed } from './request.ts';

export interface Visibility {
  allTopics: boolean;
  allGroups: boolean;
}

const topicAuthorizationFailed = 29;

/** Asks for a topic and a group that do not exist. Only a permission for all names can cover them. */
export async function findVisibility(connections: BrokerConnections): Promise<Visibility> {
  const name = randomUUID();
  const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, [name]));
  // A broker checks the permission before it finds that it is not the coordinator.
  const offsets = await ifAllowed(
    connections.sendToAny((connection) => fetchOffsets(connection, name)),
  ).catch(() => []);
  return { allTopics: topics[0]?.errorCode !== topicAuthorizationFailed, allGroups: offsets !== undefined };
}
