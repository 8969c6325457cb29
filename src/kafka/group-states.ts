/** The consumer groups of others, with two requests to each broker. */
import type { Connection } from '@platformatic/kafka';
import { type ResponseOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { isOwn } from './own-resources.ts';
import { namePartition } from './partitions.ts';
import { getResponse } from './request.ts';

export interface GroupState {
  hasMembers: boolean;
  /** Whether it has ever had members. Consumers that use `assign()` commit without joining. */
  isSubscriber: boolean;
  /** Committed offsets by partition name. */
  offsets: ReadonlyMap<string, number>;
}

const groupsPerRequest = 200;

/** @returns groups by name; those whose coordinator does not answer, or still loads its log, are missing */
export async function fetchGroupStates(
  connections: BrokerConnections,
  servers: Iterable<string>,
): Promise<Map<string, GroupState>> {
  const answers = await Promise.all(
    Array.from(servers, (server) => connections.send(server, fetchCoordinated).catch(() => [])),
  );
  return new Map(answers.flat());
}

async function fetchCoordinated(connection: Connection): Promise<[string, GroupState][]> {
  const { groups } = await sendRequest(connection, 'ListGroups', [], []);
  const listed = new Map(groups.map((group) => [group.groupId, group]));
  // No topics means all topics. This version of the request has no member epoch.
  const wanted = [...listed.keys()]
    .filter((groupId) => !isOwn(groupId))
    .map((groupId) => ({ groupId, memberEpoch: -1, topics: null }));
  const found: [string, GroupState][] = [];
  for (let at = 0; at < wanted.length; at += groupsPerRequest) {
    const response = await sendRequest(
      connection,
      'OffsetFetch',
      wanted.slice(at, at + groupsPerRequest),
      false,
    ).catch(getResponse<ResponseOf<'OffsetFetch'>>);
    for (const { groupId, topics } of response.groups.filter(({ errorCode }) => errorCode === 0)) {
      const offsets = topics.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ committedOffset }) => committedOffset >= 0)
          .map((each) => [namePartition(name, each.partitionIndex), Number(each.committedOffset)] as const),
      );
      const { groupState, protocolType } = listed.get(groupId)!;
      const hasMembers = !['Empty', 'Dead'].includes(groupState);
      found.push([groupId, { hasMembers, isSubscriber: protocolType !== '', offsets: new Map(offsets) }]);
    }
  }
  return found;
}
