/** Coordinators and committed offsets of consumer groups. There are no retries: callers poll. */

import type { Connection } from '@platformatic/kafka';
import { type ArgumentsOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { ifAllowed, type Request } from './request.ts';

/**
 * Returns the id and the address of the broker that coordinates a group or a transactional id.
 * @throws ResponseError while there is no coordinator
 */
export async function findCoordinator(
  connections: BrokerConnections,
  kind: 'group' | 'transaction',
  key: string,
) {
  const { coordinators } = await connections.sendToAny((connection) =>
    sendRequest(connection, 'FindCoordinator', kind === 'group' ? 0 : 1, [key]),
  );
  const { nodeId, host, port } = coordinators[0]!;
  return { broker: nodeId, server: `${host}:${port}` };
}

/** @throws ResponseError while the group has no coordinator */
export async function sendToCoordinator<T>(
  connections: BrokerConnections,
  group: string,
  request: Request<T>,
): Promise<T> {
  const { server } = await findCoordinator(connections, 'group', group);
  return await connections.send(server, request);
}

/** The groups that this broker coordinates. @param states such as `Empty`; by default all */
export async function listGroups(
  connection: Connection,
  states: ArgumentsOf<'ListGroups'>[0] = [],
): Promise<string[]> {
  const { groups } = await sendRequest(connection, 'ListGroups', states, []);
  return groups.map(({ groupId }) => groupId);
}

/**
 * Fetches the committed offsets of a group, without waiting for offsets of open transactions.
 * @param connection to the group's coordinator
 * @param topic missing: all topics
 * @throws ResponseError if the broker is not the coordinator, or still loads its log
 */
export async function fetchOffsets(connection: Connection, group: string, topic?: string) {
  // No topics means all topics. This version of the request has no member epoch.
  const wanted = { groupId: group, memberEpoch: -1, topics: null };
  const { groups } = await sendRequest(connection, 'OffsetFetch', [wanted], false);
  return groups[0]!.topics
    .flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, committedOffset }) => ({
        topic: name,
        partition: partitionIndex,
        offset: Number(committedOffset),
      })),
    )
    .filter((each) => each.offset >= 0 && (topic === undefined || each.topic === topic));
}

/** @param connection to the group's coordinator */
export async function countMembers(connection: Connection, group: string): Promise<number> {
  const { groups } = await sendRequest(connection, 'DescribeGroups', [group], false);
  return groups[0]!.members.length;
}

/**
 * Ends the membership of clients that did not leave.
 * @param connection to the group's coordinator
 */
export async function removeMembers(connection: Connection, group: string): Promise<void> {
  const { groups } = await sendRequest(connection, 'DescribeGroups', [group], false);
  await Promise.all(
    groups[0]!.members.map(({ memberId }) => sendRequest(connection, 'LeaveGroup', group, [{ memberId }])),
  );
}

/**
 * Whether the coordinator of a group serves requests. The first request ever makes Kafka create the internal
 * topic, and the coordinator has to load its partition of it first.
 */
export async function isCoordinated(
  connections: BrokerConnections,
  group: string,
  topic: string,
): Promise<boolean> {
  try {
    await sendToCoordinator(connections, group, (connection) => fetchOffsets(connection, group, topic));
    return true;
  } catch {
    return false;
  }
}

/** Whether the login may read as a member of this group. It leaves a group that it has never joined, which changes nothing. */
export async function mayUseGroup(connections: BrokerConnections, group: string): Promise<boolean> {
  const leave = connections.sendToAny((connection) =>
    sendRequest(connection, 'LeaveGroup', group, [{ memberId: 'nobody' }]),
  );
  return (await ifAllowed(leave).catch(() => true)) !== undefined;
}
