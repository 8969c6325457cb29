/**
 * The fault `request`, in a real Toxiproxy in front of a real broker, as single requests of a client library
 * feel it.
 */
import * as kafka from '@platformatic/kafka/apis';
import pRetry from 'p-retry';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../src/base/promises.ts';
import type { ParametersOf } from '../../src/faults/index.ts';
import { type ChaosCluster, startCluster } from '../../src/index.ts';
import { brokerConnections } from '../../src/kafka/requests/broker-connections.ts';
import { errorNamesOf, fetchMetadata, type Request } from '../../src/kafka/requests/request.ts';
import type { Api } from '../../src/model/cluster/requests.ts';

let cluster: ChaosCluster;
let connections: ReturnType<typeof brokerConnections>;
const send = <T>(request: Request<T>) => connections.send(cluster.bootstrapServers[0]!, request);
const write = (
  topic: string,
  value: string,
  api: typeof kafka.produceV9 | typeof kafka.produceV7 = kafka.produceV9,
) =>
  send((connection) =>
    api.api.async(connection, -1, 1_000, [{ topic, partition: 0, value: Buffer.from(value) }]),
  );
const read = async (topic: string) => (await cluster.records(topic)).map(({ value }) => value);
const inject = (parameters: ParametersOf<'request'>) =>
  cluster.inject('request', 'cluster', { client: 'shop', waits: false, ...parameters });
let topics = 0;
const createTopic = async () => {
  const topic = `topic-${++topics}`;
  await cluster.createTopic(topic, { partitions: 1, replicationFactor: 1 });
  const isWritable = () => write(topic, 'first').catch(() => false);
  expect(await waitUntil(isWritable, { atMostMs: 10_000 })).toBeTruthy();
  return topic;
};
const timed = async (work: Promise<unknown>) => {
  const beganMs = performance.now();
  await work.catch(() => {});
  return performance.now() - beganMs;
};

beforeAll(async () => {
  cluster = await startCluster({ mode: 'kraft-combined', brokers: 1 });
  connections = brokerConnections(cluster.access, { clientId: 'shop', requestTimeoutMs: 2_000 });
});
afterEach(() => cluster.heal());
afterAll(async () => {
  await connections.close();
  await cluster[Symbol.asyncDispose]();
});

test.each([
  ['lose-request', ['first', 'next']],
  ['lose-answer', ['first', 'hit', 'next']],
] as const)('%s fails one write', async (action, written) => {
  const topic = await createTopic();
  const fault = await inject({ api: 'Produce', do: action, times: 1 });
  await expect(write(topic, 'hit')).rejects.toThrow();
  await write(topic, 'next');
  expect(await read(topic)).toEqual(written);
  expect(fault.evidence).toMatchObject({ action, api: 'Produce' });
  expect((await fault.heal()).shop).toMatch(/Produce v9.*shop/);
});

test('a connection that hangs lets its client time out', async () => {
  const topic = await createTopic();
  await inject({ api: 'Produce', do: 'lose-answer', times: 1, connection: 'hangs' });
  await expect(write(topic, 'hit')).rejects.toThrow(/timed out/);
  expect(await read(topic)).toEqual(['first', 'hit']);
});

test('a late request arrives after its client has given up', async () => {
  const topic = await createTopic();
  await inject({ api: 'Produce', do: 'delay-request', delayMs: 3_000, times: 1 });
  await expect(write(topic, 'late')).rejects.toThrow(/timed out/);
  await write(topic, 'next');
  await expect.poll(() => read(topic), { timeout: 5_000 }).toEqual(['first', 'next', 'late']);
});

test('a late answer is the right one, and only for the topic that is named', async () => {
  const [named, other] = [await createTopic(), await createTopic()];
  await inject({ api: 'Produce', do: 'delay-answer', delayMs: 1_000, topic: named });
  expect(await timed(write(other, 'fast'))).toBeLessThan(1_000);
  const slow = write(named, 'slow');
  expect(await timed(slow)).toBeGreaterThan(990);
  expect(await slow).toMatchObject({
    responses: [{ name: named, partitionResponses: [{ baseOffset: 1n }] }],
  });
});

test('a client gets no answer to the copy of its request', async () => {
  const topic = await createTopic();
  await inject({ api: 'Produce', do: 'repeat-request', delayMs: 500, times: 1 });
  await write(topic, 'twice');
  await expect.poll(() => read(topic), { timeout: 5_000 }).toEqual(['first', 'twice', 'twice']);
  await write(topic, 'next');
});

const listErrors = async (request: Promise<unknown>) => [
  ...new Set(await request.then(() => [], errorNamesOf)),
];
const commit = (group: string, name: string) => {
  const partitions = [
    { partitionIndex: 0, committedOffset: 1n, committedLeaderEpoch: -1, committedMetadata: '' },
  ];
  return send((each) => kafka.offsetCommitV8.api.async(each, group, -1, '', null, [{ name, partitions }]));
};

test('an error keeps the request from the broker, in old and new versions', async () => {
  const topic = await createTopic();
  const requests: [Api, () => Promise<unknown>][] = [
    ['Produce', () => write(topic, 'refused')],
    ['Produce', () => write(topic, 'refused', kafka.produceV7)],
    ['OffsetCommit', () => commit('g', topic)],
    ['FindCoordinator', () => send((each) => kafka.findCoordinatorV4.api.async(each, 0, ['g', 'h']))],
    [
      'JoinGroup',
      () => send((each) => kafka.joinGroupV9.api.async(each, 'g', 9_000, 9_000, '', null, 'consumer', [])),
    ],
    ['Heartbeat', () => send((each) => kafka.heartbeatV4.api.async(each, 'g', 1, 'm', null))],
    [
      'SyncGroup',
      () => send((each) => kafka.syncGroupV5.api.async(each, 'g', 1, 'm', null, 'consumer', 'p', [])),
    ],
    ['InitProducerId', () => send((each) => kafka.initProducerIdV4.api.async(each, 't', 9_000, -1n, -1))],
    ['AddOffsetsToTxn', () => send((each) => kafka.addOffsetsToTxnV3.api.async(each, 't', 1n, 0, 'g'))],
    ['EndTxn', () => send((each) => kafka.endTxnV3.api.async(each, 't', 1n, 0, true))],
  ];
  const api = [...new Set(requests.map(([name]) => name))] as [Api, ...Api[]];
  await inject({ api, do: 'error', error: 'UNKNOWN_SERVER_ERROR' });
  for (const [name, request] of requests)
    expect([name, ...(await listErrors(request()))]).toEqual([name, 'UNKNOWN_SERVER_ERROR']);
  expect(await read(topic)).toEqual(['first']);
});

test.each([
  ['NOT_ENOUGH_REPLICAS', ['first', 'next']],
  ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', ['first', 'hit', 'next']],
  ['REQUEST_TIMED_OUT', ['first', 'hit', 'next']],
] as const)('after %s, the log has %j', async (error, written) => {
  const topic = await createTopic();
  const fault = await inject({ api: 'Produce', do: 'error', error, times: 1 });
  expect(fault.evidence).toMatchObject({ action: 'error', error });
  expect(await listErrors(write(topic, 'hit'))).toEqual([error]);
  await write(topic, 'next');
  expect(await read(topic)).toEqual(written);
});

test('an error after the append leaves alone a write that the broker rejects', async () => {
  const topic = await createTopic();
  await inject({ api: 'Produce', do: 'error', error: 'REQUEST_TIMED_OUT', times: 1 });
  expect(await listErrors(write('no-such-topic', 'hit'))).toEqual(['UNKNOWN_TOPIC_OR_PARTITION']);
  expect(await listErrors(write(topic, 'hit'))).toEqual(['REQUEST_TIMED_OUT']);
});

test('a write with acks=1 never lacks replicas, and the fault says so', async () => {
  const topic = await createTopic();
  const fault = await inject({ api: 'Produce', do: 'error', error: 'NOT_ENOUGH_REPLICAS' });
  await send((each) =>
    kafka.produceV9.api.async(each, 1, 1_000, [{ topic, partition: 0, value: Buffer.from('passes') }]),
  );
  await expect(fault.heal()).rejects.toThrow('acks=all');
});

test.each(['OFFSET_OUT_OF_RANGE', 'FENCED_LEADER_EPOCH', 'UNKNOWN_TOPIC_ID'] as const)(
  'a fetch gets %s',
  async (error) => {
    const topic = await createTopic();
    const { topics } = await send((connection) => fetchMetadata(connection, null));
    const { topicId } = topics.find(({ name }) => name === topic)!;
    const partitions = [
      {
        partition: 0,
        currentLeaderEpoch: 0,
        fetchOffset: 0n,
        lastFetchedEpoch: -1,
        partitionMaxBytes: 1_000,
      },
    ];
    const fetch = () =>
      send((each) =>
        kafka.fetchV15.api.async(each, 0, 1, 1_000, 0, 0, -1, [{ topicId, partitions }], [], ''),
      );
    await inject({ api: 'Fetch', do: 'error', error, times: 1 });
    expect(await listErrors(fetch())).toEqual([error]);
    expect(await listErrors(fetch())).toEqual([]);
  },
);

test('after UNKNOWN_MEMBER_ID, the coordinator does not know the member either', async () => {
  await send((each) => kafka.findCoordinatorV4.api.async(each, 0, ['billing'])).catch(() => {});
  // The first rebalance of a group takes 3 s. Up to version 3, one request is enough to join.
  const patient = brokerConnections(cluster.access, { clientId: 'shop', requestTimeoutMs: 10_000 });
  onTestFinished(() => patient.close());
  const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
  const join = () =>
    patient.send(cluster.bootstrapServers[0]!, (each) =>
      kafka.joinGroupV3.api.async(each, 'billing', 30_000, 30_000, '', null, 'consumer', protocols),
    );
  const { memberId, generationId } = await pRetry(join, { retries: 30, factor: 1 });
  const sendHeartbeat = () =>
    send((each) => kafka.heartbeatV4.api.async(each, 'billing', generationId, memberId, null));
  expect(await listErrors(sendHeartbeat())).toEqual([]);
  const fault = await inject({ api: 'Heartbeat', do: 'error', error: 'UNKNOWN_MEMBER_ID', times: 1 });
  expect(await listErrors(sendHeartbeat())).toEqual(['UNKNOWN_MEMBER_ID']);
  await fault.heal();
  expect(await listErrors(sendHeartbeat())).toEqual(['UNKNOWN_MEMBER_ID']);
});

test('an error reaches a client whose responses are cut into pieces', async () => {
  const topic = await createTopic();
  await cluster.inject('slice', { from: 'clients', to: { allOf: 'broker' } }, { bytes: 4, delayMs: 2 });
  await inject({ api: 'Produce', do: 'error', error: 'REQUEST_TIMED_OUT', times: 1 });
  expect(await listErrors(write(topic, 'hit'))).toEqual(['REQUEST_TIMED_OUT']);
});

test('old metadata lacks a new topic', async () => {
  const old = await createTopic();
  await inject({ api: 'Metadata', do: 'old-answer' });
  const fresh = await createTopic();
  const names = (await send((connection) => fetchMetadata(connection, null))).topics.map(({ name }) => name);
  expect([names.includes(old), names.includes(fresh)]).toEqual([true, false]);
});

test('a fault that hits nothing says which requests passed', async () => {
  const topic = await createTopic();
  const fault = await inject({ api: 'EndTxn', do: 'lose-answer' });
  await write(topic, 'passes');
  await expect(fault.heal()).rejects.toThrow(/EndTxn.*Produce.*shop/);
  expect(cluster.faults()).toEqual([]);
});
