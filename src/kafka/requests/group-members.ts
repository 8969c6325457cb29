/** The members of groups and their partitions, with the group protocols classic, consumer and streams. */
import type { Connection } from '@platformatic/kafka';
import type { GroupMember } from '../../model/cluster/group-member.ts';
import { namePartition } from '../../model/cluster/partitions.ts';
import { type ResponseOf, sendRequest } from './apis.ts';
import { getResponse } from './client-errors.ts';
import { kafkajs } from './libraries.ts';
import { errorNamesOf, ifOffered } from './request.ts';

export interface GroupMembers {
  id: string;
  isStable: boolean;
  members: GroupMember[];
}

/**
 * Leaves out the groups that the broker does not coordinate, or that the login may not describe.
 * @param connection to the coordinator of these groups
 */
export async function describeGroups(connection: Connection, ids: string[]): Promise<GroupMembers[]> {
  const classic = await listWithoutErrors(sendRequest(connection, 'DescribeGroups', ids, false));
  // DescribeGroups reports the groups of the newer protocols as dead.
  const { dead = [], alive = [] } = Object.groupBy(classic, ({ groupState }) =>
    groupState === 'Dead' ? 'dead' : 'alive',
  );
  const others = dead.map(({ groupId }) => groupId);
  const consumer = await describeConsumerGroups(connection, others);
  const rest = others.filter((id) => consumer.every((group) => group.id !== id));
  return [...alive.map(readClassicGroup), ...consumer, ...(await describeStreamsGroups(connection, rest))];
}

function readClassicGroup(group: ResponseOf<'DescribeGroups'>['groups'][number]): GroupMembers {
  // The workers of Kafka Connect form groups with another format of assignments.
  const isConsumer = group.protocolType === 'consumer';
  return {
    id: group.groupId,
    isStable: group.groupState === 'Stable',
    members: group.members.map(({ memberId, groupInstanceId, memberAssignment }) => ({
      id: memberId,
      name: groupInstanceId ?? memberId,
      partitions: isConsumer && memberAssignment.length > 0 ? readAssignment(memberAssignment) : [],
    })),
  };
}

function readAssignment(bytes: Buffer): string[] {
  const assignment = kafkajs.AssignerProtocol.MemberAssignment.decode(bytes)?.assignment ?? {};
  return Object.entries(assignment).flatMap(([topic, indexes]) => namePartitions(topic, indexes));
}

async function describeConsumerGroups(connection: Connection, ids: string[]): Promise<GroupMembers[]> {
  if (ids.length === 0) return [];
  const response = ifOffered(sendRequest(connection, 'ConsumerGroupDescribe', ids, false));
  const groups = await listWithoutErrors(response.then((offered) => offered ?? { groups: [] }));
  return groups.map(({ groupId, groupState, members }) => ({
    id: groupId,
    isStable: groupState === 'Stable',
    members: members.map(({ memberId, instanceId, assignment }) => ({
      id: memberId,
      name: instanceId ?? memberId,
      partitions: assignment.topicPartitions.flatMap((each) =>
        namePartitions(each.topicName, each.partitions),
      ),
    })),
  }));
}

async function describeStreamsGroups(connection: Connection, ids: string[]): Promise<GroupMembers[]> {
  if (ids.length === 0) return [];
  const groups = (await ifOffered(sendRequest(connection, 'StreamsGroupDescribe', ids))) ?? [];
  return groups
    .filter(({ errorCode }) => errorCode === 0)
    .map(({ groupId, groupState, members }) => ({
      id: groupId,
      isStable: groupState === 'Stable',
      members: members.map(({ memberId, instanceId, assignment }) => ({
        id: memberId,
        name: instanceId ?? memberId,
        partitions: assignment.flatMap(({ topic, partitions }) => namePartitions(topic, partitions)),
      })),
    }));
}

const namePartitions = (topic: string, indexes: readonly number[]): string[] =>
  indexes.map((index) => namePartition(topic, index));

async function listWithoutErrors<Group extends { errorCode: number }>(
  response: Promise<{ groups: Group[] }>,
): Promise<Group[]> {
  const { groups } = await response.catch((error: unknown) => {
    if (errorNamesOf(error).length === 0) throw error;
    return getResponse<{ groups: Group[] }>(error);
  });
  return groups.filter(({ errorCode }) => errorCode === 0);
}
