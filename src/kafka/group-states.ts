/** The consumer groups of others, with one list and a few batches of offsets from each broker. */
import type { Connection } from '@platformatic/kafka';
import { sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { fetchOffsetsOfGroups } from './group-offsets.ts';
import { isOwn } from './own-resources.ts';
import { namePartition } from './partitions.ts';

export interface GroupState {
  hasMembers: boolean;
  /** Whether it has ever had members. Consumers that use `assign()` commit without joining. */
  isSubscriber: boolean;
  /** Committed offsets by partition name. */
  offsets: ReadonlyMap<string, number>;
}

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
  const wanted = [...listed.keys()].filter((group) => !isOwn(group));
  const found: [string, GroupState][] = [];
  for await (const [group, committed] of fetchOffsetsOfGroups(connection, wanted, () => true)) {
    const offsets = new Map(
      committed.map(({ topic, partition, offset }) => [namePartition(topic, partition), offset]),
    );
    const { groupState, protocolType } = listed.get(group)!;
    const hasMembers = !['Empty', 'Dead'].includes(groupState);
    found.push([group, { hasMembers, isSubscriber: protocolType !== '', offsets }]);
  }
  return found;
}
