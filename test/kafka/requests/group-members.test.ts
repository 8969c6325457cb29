import { Reader, ResponseError } from '@platformatic/kafka';
import { expect, test } from 'vitest';
import { describeGroups } from '../../../src/kafka/requests/group-members.ts';
import { fakeConnection, fullOffer } from './fake-connection.ts';

const keys = { describeGroups: 15, consumerGroupDescribe: 69, streamsGroupDescribe: 89 };
const groupIdNotFound = 69;

/**
 * As kafka-clients 4.4.0 encodes it. The group "gone" is unknown. In "billing", subtopology 0 reads two
 * topics, and subtopology 1 reads a repartition topic. Member a has every optional field and a standby task.
 * Member b has a warm-up task.
 */
const streamsResponse = [
  'AAAAAAMARQNubwVnb25lAQAAAAAAAAAA/wGAAAAAAAAAAAhiaWxsaW5nDFJlY29uY2lsaW5nAAAAAAAAAAABAAAAAAMCMAMHb3Jk',
  'ZXJzCHJldHVybnMCCGJ5LXNob3ABAQACMQEBAgRsb2cAAAAAAAACAmsCdgAAAghieS1zaG9wAAAAAgAAAQAAAAMCYQAAAAAGcG9k',
  'LTACcgEBAAAAAAEBAmjqYAACAmsCdgACAjEAAAABAAAAAAAAAAcAAgIxAAAAAQAAAAAAAAAHAAMCMAIAAAAAAAIxAwAAAAAAAAAB',
  'AAICMAIAAAABAAEAAgIwAgAAAAAAAQEAAAACYgAAAAAAAAEBAAAAAAH/AQEBAgIwAgAAAAEAAQICMQIAAAABAAABAQEAAACAAAAA',
  'AAA=',
].join('');

/** DescribeGroups and ConsumerGroupDescribe know no streams groups. */
function send(
  key: number,
  version: number,
  _create: unknown,
  parse: (...args: unknown[]) => unknown,
  ...rest: unknown[]
) {
  const done = rest.at(-1) as (error: unknown, response?: unknown) => void;
  const groups = ['gone', 'billing'].map((groupId) => ({ groupId, groupState: 'Dead', errorCode: 0 }));
  if (key === keys.describeGroups) return done(null, { groups });
  if (key === keys.streamsGroupDescribe)
    return done(null, parse(0, key, version, Reader.from(Buffer.from(streamsResponse, 'base64'))));
  const response = { groups: groups.map((each) => ({ ...each, errorCode: groupIdNotFound })) };
  done(new ResponseError(key, version, { '/groups/0': [groupIdNotFound, null] }, response));
}

test('the members of a streams group have the partitions of their active tasks', async () => {
  expect(await describeGroups(fakeConnection({ send }), ['gone', 'billing'])).toEqual([
    {
      id: 'billing',
      isStable: false,
      members: [
        { id: 'a', name: 'pod-0', partitions: ['orders-0', 'returns-0', 'by-shop-0', 'by-shop-1'] },
        { id: 'b', name: 'b', partitions: ['orders-1', 'returns-1'] },
      ],
    },
  ]);
});

test.for([keys.consumerGroupDescribe, keys.streamsGroupDescribe])(
  'a broker that offers no request from key %i on has no such groups',
  async (first) => {
    const offer = fullOffer.filter(({ apiKey }) => apiKey < first);
    expect(await describeGroups(fakeConnection({ send }, offer), ['gone', 'billing'])).toEqual([]);
  },
);
