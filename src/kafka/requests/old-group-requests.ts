/**
 * Old versions of two requests about groups, which need further requests to give the response of the newer
 * versions.
 */

import type * as kafka from '@platformatic/kafka/apis';
import { defer } from '../../base/defer.ts';
import { getResponse } from './client-errors.ts';
import { codecs, platformatic } from './libraries.ts';

/**
 * Before Kafka 2.6, only DescribeGroups has the state of a group. It is empty for a group that the login may
 * not describe.
 */
const listGroups: typeof kafka.listGroupsV4.api.async = async (connection, wantedStates) => {
  const listed = await codecs.listGroupsV1.api.async(connection, [], []);
  const ids = listed.groups.map(({ groupId }) => groupId);
  const described = await codecs.describeGroupsV1.api
    .async(connection, ids, false)
    .catch(getResponse<kafka.describeGroupsV1.DescribeGroupsResponse>);
  const states = new Map(described.groups.map(({ groupId, groupState }) => [groupId, groupState]));
  const groups = listed.groups
    .map((group) => ({ ...group, groupState: states.get(group.groupId) ?? '' }))
    .filter(
      ({ groupState }) => wantedStates.length === 0 || wantedStates.some((each) => each === groupState),
    );
  return { ...listed, groups };
};

/** Before Kafka 3.0, a request is for one group. */
const fetchEachGroup =
  ({ key, version, async: send }: typeof kafka.offsetFetchV3.api): typeof kafka.offsetFetchV8.api.async =>
  async (connection, wanted) => {
    const groups = await Promise.all(
      wanted.map(async (group) => {
        const { topics, errorCode } = await send(connection, [group], false).catch(
          getResponse<kafka.offsetFetchV3.OffsetFetchResponse>,
        );
        return { groupId: group.groupId, topics, errorCode };
      }),
    );
    const response = { throttleTimeMs: 0, groups };
    const errors = groups.flatMap(({ groupId, topics, errorCode }) => {
      const codes = [
        errorCode,
        ...topics.flatMap(({ partitions }) => partitions.map((each) => each.errorCode)),
      ];
      return codes.filter((code) => code !== 0).map((code) => [groupId, [code, null]]);
    });
    if (errors.length > 0)
      throw new platformatic.ResponseError(key, version, Object.fromEntries(errors), response);
    return response;
  };

export const listGroupsV1 = defer(() => ({ api: { ...codecs.listGroupsV1.api, async: listGroups } }));
export const offsetFetchV3 = defer(() => ({
  api: { ...codecs.offsetFetchV3.api, async: fetchEachGroup(codecs.offsetFetchV3.api) },
}));
export const offsetFetchV5 = defer(() => ({
  api: { ...codecs.offsetFetchV5.api, async: fetchEachGroup(codecs.offsetFetchV5.api) },
}));
