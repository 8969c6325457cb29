/**
 * The consumer groups and share groups of others, with one list and a few batches of offsets from each
 * broker.
 */
import type { Connection } from '@platformatic/kafka';
import { type GroupState, isOwn, namePartition } from '../../model/cluster/partitions.ts';
import { type ResponseOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { fetchOffsetsOfGroups } from './group-offsets.ts';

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

type ListedGroup = ResponseOf<'ListGroups'>['groups'][number];

const describeMembers = ({ groupState, protocolType }: ListedGroup) => ({
  hasMembers: !['Empty', 'Dead'].includes(groupState),
  isSubscriber: protocolType !== '',
});

async function fetchCoordinated(connection: Connection): Promise<[string, GroupState][]> {
  const { groups } = await sendRequest(connection, 'ListGroups', [], []);
  const { share = [], consumer = [] } = Object.groupBy(
    groups.filter(({ groupId }) => !isOwn(groupId)),
    ({ protocolType }) => (protocolType === 'share' ? 'share' : 'consumer'),
  );
  const listed = new Map(consumer.map((group) => [group.groupId, group]));
  const found: [string, GroupState][] = [];
  for await (const [group, committed] of fetchOffsetsOfGroups(connection, [...listed.keys()], () => true)) {
    const offsets = new Map(
      committed.map(({ topic, partition, offset }) => [namePartition(topic, partition), offset]),
    );
    found.push([group, { ...describeMembers(listed.get(group)!), offsets }]);
  }
  return [...found, ...(await fetchShareGroups(connection, share))];
}

async function fetchShareGroups(
  connection: Connection,
  groups: readonly ListedGroup[],
): Promise<[string, GroupState][]> {
  if (groups.length === 0) return [];
  const names = groups.map(({ groupId }) => groupId);
  const all = await sendRequest(connection, 'DescribeShareGroupOffsets', names).catch(() => []);
  const named = all.map((each) => ({ ...each, name: namePartition(each.topic, each.partition) }));
  const byGroup = Map.groupBy(named, ({ group }) => group);
  return groups.map((group) => {
    const partitions = byGroup.get(group.groupId) ?? [];
    const offsets = new Map(partitions.map(({ name, startOffset }) => [name, startOffset]));
    const caughtUp = new Set(partitions.flatMap(({ name, lag }) => (lag === 0 ? name : [])));
    return [group.groupId, { ...describeMembers(group), isShareGroup: true, offsets, caughtUp }];
  });
}
