/** Coordinators and committed offsets of consumer groups. There are no retries: callers poll. */

import type { Connection } from '@platformatic/kafka';
import type { CommittedOffset } from '../../model/cluster/description.ts';
import { type ArgumentsOf, type ResponseOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { getResponse } from './client-errors.ts';
import { errorNamesOf, ifAllowed, type Request } from './request.ts';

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

/** No topics means all topics. Offsets of open transactions are not waited for. */
function requestOffsets(connection: Connection, groups: readonly string[]) {
  const wanted = groups.map((groupId) => ({ groupId, memberEpoch: -1, topics: null }));
  return sendRequest(connection, 'OffsetFetch', wanted, false);
}

const listCommitted = ({ topics }: ResponseOf<'OffsetFetch'>['groups'][number]): CommittedOffset[] =>
  topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ committedOffset }) => committedOffset >= 0)
      .map((each) => ({ topic: name, partition: each.partitionIndex, offset: Number(each.committedOffset) })),
  );

/**
 * Fetches the committed offsets of a group.
 * @param connection to the group's coordinator
 * @param topic missing: all topics
 * @throws ResponseError if the broker is not the coordinator, or still loads its log
 */
export async function fetchOffsets(
  connection: Connection,
  group: string,
  topic?: string,
): Promise<CommittedOffset[]> {
  const { groups } = await requestOffsets(connection, [group]);
  return listCommitted(groups[0]!).filter((each) => topic === undefined || each.topic === topic);
}

/**
 * Commits like a consumer with manually assigned partitions.
 * @param connection to the group's coordinator
 */
export async function requestCommit(
  connection: Connection,
  group: string,
  name: string,
  byPartition: ReadonlyMap<number, number>,
): Promise<void> {
  const offsets = Array.from(byPartition, ([partition, offset]) => ({
    partitionIndex: partition,
    committedOffset: BigInt(offset),
    committedLeaderEpoch: -1,
    committedMetadata: '',
  }));
  const noGeneration = -1;
  await sendRequest(connection, 'OffsetCommit', group, noGeneration, '', null, [
    { name, partitions: offsets },
  ]);
}

/** A response is parsed in one go, and the probe cannot run meanwhile. */
const groupsPerRequest = 100;

/**
 * Fetches the committed offsets of many groups, in batches.
 * @param connection to the coordinator of these groups
 * @param isTolerated whether to leave out a group with this error, such as NOT_COORDINATOR
 * @throws ResponseError if a group has another error
 */
export async function* fetchOffsetsOfGroups(
  connection: Connection,
  groups: readonly string[],
  isTolerated: (errorName: string) => boolean,
): AsyncGenerator<[group: string, offsets: CommittedOffset[]]> {
  for (let at = 0; at < groups.length; at += groupsPerRequest) {
    const response = await requestOffsets(connection, groups.slice(at, at + groupsPerRequest)).catch(
      (error) => {
        if (!errorNamesOf(error).every(isTolerated)) throw error;
        return getResponse<ResponseOf<'OffsetFetch'>>(error);
      },
    );
    for (const group of response.groups)
      if (group.errorCode === 0) yield [group.groupId, listCommitted(group)];
  }
}

/** @param connection to the group's coordinator */
export async function countMembers(connection: Connection, group: string): Promise<number> {
  const { groups } = await sendRequest(connection, 'DescribeGroups', [group], false);
  return groups[0]!.members.length;
}

/**
 * Ends the membership of clients that did not leave.
 * @param connection to the group's coordinator
 * @param only the ids of some members; by default, all are removed
 */
export async function removeMembers(connection: Connection, group: string, only?: string[]): Promise<void> {
  const { groups } = await sendRequest(connection, 'DescribeGroups', [group], false);
  const ids = groups[0]!.members.map(({ memberId }) => memberId).filter((id) => only?.includes(id) ?? true);
  await Promise.all(ids.map((memberId) => sendRequest(connection, 'LeaveGroup', group, [{ memberId }])));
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

/**
 * Whether the login may read as a member of this group. It leaves a group that it has never joined, which
 * changes nothing.
 */
export async function mayUseGroup(connections: BrokerConnections, group: string): Promise<boolean> {
  const leave = connections.sendToAny((connection) =>
    sendRequest(connection, 'LeaveGroup', group, [{ memberId: 'nobody' }]),
  );
  return (await ifAllowed(leave).catch(() => true)) !== undefined;
}
