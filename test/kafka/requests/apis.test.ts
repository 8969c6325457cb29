import { type Connection, NetworkError, Reader, ResponseError, type Writer } from '@platformatic/kafka';
import { describe, expect, onTestFinished, test } from 'vitest';
import { fetchOffer, type Offer, sendRequest } from '../../../src/kafka/requests/apis.ts';
import { fetchPage } from '../../../src/kafka/requests/log-requests.ts';
import { rawProducer } from '../../../src/kafka/requests/raw-producer.ts';
import { fetchMetadata, ifAllowed, ifOffered, retryRequest } from '../../../src/kafka/requests/request.ts';
import { fakeBroker } from './fake-broker.ts';
import { fakeConnection, fullOffer } from './fake-connection.ts';

const keys = { produce: 0, fetch: 1, metadata: 3, offsetFetch: 9, describeGroups: 15, listGroups: 16 };

/** A broker with these ranges of versions, by API key. `sent` has the key and the version of each request. */
function connect(
  ranges: Record<number, [number, number]>,
  answer: (key: number, request: Reader) => unknown = () => ({}),
) {
  const offer: Offer = Object.entries(ranges).map(([key, [minVersion, maxVersion]]) => ({
    apiKey: Number(key),
    minVersion,
    maxVersion,
  }));
  const sent: [number, number][] = [];
  const send = (key: number, version: number, create: () => Writer, ...rest: unknown[]) => {
    const done = rest.at(-1) as (error: unknown, response?: unknown) => void;
    sent.push([key, version]);
    const response = answer(key, Reader.from(create().buffer));
    if (response instanceof Error) done(response);
    else done(null, response);
  };
  return { connection: fakeConnection({ send }, offer), sent };
}

test.each([
  [13, 12],
  [11, 10],
  [9, 8],
  [5, 4],
])('a broker with Metadata up to version %i gets version %i', async (newest, chosen) => {
  const { connection, sent } = connect({ [keys.metadata]: [0, newest] });
  await fetchMetadata(connection, null);
  expect(sent).toEqual([[keys.metadata, chosen]]);
});

test.each<[string, Record<number, [number, number]>, number[]]>([
  ['MSK Serverless', { 9: [5, 7], 10: [2, 3], 13: [2, 4] }, [5, 2, 2]],
  ['Kafka 2.8', { 9: [0, 7], 10: [0, 3], 13: [0, 4] }, [3, 1, 1]],
  ['Kafka 3.0', { 9: [0, 8], 10: [0, 4], 13: [0, 4] }, [8, 4, 1]],
  ['Kafka 4.0', { 9: [1, 9], 10: [0, 6], 13: [0, 5] }, [8, 4, 5]],
])('%s gets the requests about groups in versions that it offers', async (_, ranges, versions) => {
  const { connection, sent } = connect(ranges, () => ({ errorCode: 0, topics: [] }));
  await sendRequest(connection, 'OffsetFetch', [{ groupId: 'billing', memberEpoch: -1 }], false);
  await sendRequest(connection, 'FindCoordinator', 0, ['billing']);
  await sendRequest(connection, 'LeaveGroup', 'billing', [{ memberId: 'a' }]);
  expect(sent.map(([, version]) => version)).toEqual(versions);
});

test('a service that refuses version 0 of ApiVersions is asked with version 2', async () => {
  const { connection, sent } = connect({}, (key): unknown =>
    sent.length === 1
      ? new ResponseError(key, 0, { '/': [35, null] }, { errorCode: 35 })
      : { apiKeys: fullOffer },
  );
  // The copy has not been asked yet.
  expect(await fetchOffer({ ...connection } as Connection)).toEqual(fullOffer);
  expect(sent.map(([, version]) => version)).toEqual([0, 2]);
});

test('a request without a common version is not sent, is not retried, and is named', async () => {
  const { connection, sent } = connect({ [keys.metadata]: [13, 14] });
  await expect(fetchMetadata(connection, null)).rejects.toThrow(
    'the broker does not support Metadata requests in version 4, 7, 8, 10 or 12',
  );
  let attempts = 0;
  const listUsers = () =>
    retryRequest('no users', () => {
      attempts++;
      return sendRequest(connection, 'DescribeUserScramCredentials', []);
    });
  await expect(ifAllowed(listUsers())).rejects.toThrow(
    /does not support DescribeUserScramCredentials requests$/,
  );
  expect(await ifOffered(listUsers())).toBeUndefined();
  expect([attempts, sent]).toEqual([2, []]);
});

test.each([
  [17, '00000000-0000-0000-0000-000000000001', 13, false],
  [17, '00000000-0000-0000-0000-000000000000', 11, true],
  [12, '00000000-0000-0000-0000-000000000001', 11, true],
])(
  'with Fetch up to version %i, topic %s is fetched with version %i',
  async (newest, topicId, version, hasName) => {
    let request = '';
    const { connection, sent } = connect({ [keys.fetch]: [4, newest] }, (_, { buffer }) => {
      request = buffer.toString();
      return [{}];
    });
    await fetchPage(connection, { server: '', topic: 'orders', topicId, partition: 0 }, 0, 'read_committed');
    expect([sent, request.includes('orders')]).toEqual([[[keys.fetch, version]], hasName]);
  },
);

describe('old brokers give the response of new ones', () => {
  test('with the states of groups', async () => {
    const groups = [
      { groupId: 'billing', groupState: 'Stable' },
      { groupId: 'report', groupState: 'Empty' },
    ];
    const { connection } = connect({ [keys.listGroups]: [0, 3] }, (key) => ({
      groups: key === keys.describeGroups ? groups : groups.map((each) => ({ ...each, groupState: '' })),
    }));
    expect((await sendRequest(connection, 'ListGroups', [], [])).groups).toEqual(groups);
    expect((await sendRequest(connection, 'ListGroups', ['Empty'], [])).groups).toEqual([groups[1]]);
  });

  const notCoordinator = 16;
  const fetchOffsets = (connection: Connection, ...ids: string[]) =>
    sendRequest(
      connection,
      'OffsetFetch',
      ids.map((groupId) => ({ groupId, memberEpoch: -1 })),
      false,
    );
  const { connection } = connect({ [keys.offsetFetch]: [0, 7] }, (key, request) => {
    const name = request.readString(false);
    if (name === 'cut') return new NetworkError('Connection closed');
    if (name !== 'moved') return { errorCode: 0, topics: [{ name, partitions: [] }] };
    return new ResponseError(
      key,
      3,
      { '/': [notCoordinator, null] },
      { errorCode: notCoordinator, topics: [] },
    );
  });
  const found = (groupId: string) => ({ groupId, errorCode: 0, topics: [{ name: groupId, partitions: [] }] });

  test('with the offsets of several groups', async () => {
    expect((await fetchOffsets(connection, 'a', 'b')).groups).toEqual([found('a'), found('b')]);
  });

  test('with an error for one group, and the offsets of the others', async () => {
    await expect(fetchOffsets(connection, 'a', 'moved')).rejects.toMatchObject({
      errors: [{ apiId: 'NOT_COORDINATOR' }],
      response: { groups: [found('a'), { groupId: 'moved', errorCode: notCoordinator }] },
    });
    await expect(fetchOffsets(connection, 'a', 'cut')).rejects.toThrow('Connection closed');
  });
});

describe('the probe', () => {
  async function startProbe() {
    const broker = await fakeBroker('topic', 2, 9);
    const access = { bootstrapServers: [broker.server] };
    const producer = await rawProducer({ access, clientId: 'test', topic: 'topic', giveUpAfterMs: 20_000 });
    onTestFinished(async () => {
      broker.close();
      await producer.close();
    });
    const write = (partition = 0) => producer.send(partition, 'probe-0/0');
    expect(await write()).toMatchObject({ outcome: 'ok' });
    return { broker, write };
  }

  test('asks for the versions again after the broker has closed its connections', async () => {
    const { broker, write } = await startProbe();
    broker.offer = fullOffer.filter(({ apiKey }) => apiKey !== keys.produce);
    broker.produceReplies.push('cut');
    expect(await write()).toMatchObject({ outcome: 'unknown' });
    expect(await write()).toMatchObject({ error: { name: 'UNSUPPORTED_VERSION' } });
    expect(broker.requests).toEqual(['produce', 'produce']);
  });

  test('does not ask on further connections while the broker is only slow', async () => {
    const { broker, write } = await startProbe();
    const asked = broker.versionRequests;
    broker.produceReplies.push('silence');
    void write();
    await expect.poll(() => broker.requests).toHaveLength(2);
    const connections = broker.connections();
    // The same partition would wait for the timeout of its first attempt.
    expect(await write(1)).toMatchObject({ outcome: 'ok' });
    expect(broker.connections()).toBe(connections + 1);
    expect(broker.versionRequests).toBe(asked);
  });
});
