import { NetworkError, ResponseError } from '@platformatic/kafka';
import { describe, expect, test, vi } from 'vitest';
import type { Admin, TopicState } from '../../../src/kafka/requests/admin.ts';
import { connectNewClient } from '../../../src/kafka/requests/new-client.ts';

const topicOf = (leader: number | null): TopicState => ({
  topicId: '00000000-0000-0000-0000-000000000001',
  brokers: [{ id: 2, server: 'b:2' }],
  partitions: [{ partition: 0, leader, leaderEpoch: 0, replicas: [1, 2], isr: [1, 2] }],
});
const end = async () => ({ topics: [{ partitions: [{ offset: 7n }] }] });

/** Returns the attempt, the servers that received requests, and the number of closed clients. */
async function connect(topicState: () => Promise<TopicState>, answer: () => Promise<unknown> = end) {
  const servers: string[] = [];
  const close = vi.fn(async () => {});
  const send = (server: string) => {
    servers.push(server);
    return answer();
  };
  const admin = { topicState, connections: { send }, close } as unknown as Admin;
  return { attempt: await connectNewClient(admin, 't'), servers, closed: close.mock.calls.length };
}

describe('connectNewClient', () => {
  test('requests the end offset from the leader, and closes', async () => {
    expect(await connect(async () => topicOf(2))).toEqual({
      attempt: { outcome: 'ok' },
      servers: ['b:2'],
      closed: 1,
    });
  });

  test.each([
    ['an unknown topic', { ...topicOf(2), partitions: [] }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['no leader', topicOf(null), 'LEADER_NOT_AVAILABLE'],
    ['a leader without an address', topicOf(1), 'LEADER_NOT_AVAILABLE'],
  ])('fails with %s', async (_, state, name) => {
    expect(await connect(async () => state)).toEqual({
      attempt: { outcome: 'fail', error: { name } },
      servers: [],
      closed: 1,
    });
  });

  test('fails if no broker accepts connections, or the leader refuses the request', async () => {
    const cause = Object.assign(new Error(), { code: 'ECONNREFUSED' });
    const unreachable = await connect(() => Promise.reject(new NetworkError('failed', { cause })));
    expect(unreachable).toMatchObject({
      attempt: { outcome: 'fail', error: { name: 'ECONNREFUSED' } },
      closed: 1,
    });
    const refusal = new ResponseError(2, 7, { '/topics/0/partitions/0': [6, null] }, {});
    const refused = await connect(
      async () => topicOf(2),
      () => Promise.reject(refusal),
    );
    expect(refused).toMatchObject({
      attempt: { outcome: 'fail', error: { name: 'NOT_LEADER_OR_FOLLOWER', code: 6 } },
      closed: 1,
    });
  });
});
