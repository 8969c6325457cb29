/**
 * The fault `request`, in a real Toxiproxy in front of a real broker, as single requests of a client library
 * feel it.
 */
import * as kafka from '@platformatic/kafka';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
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
  expect((await fault.heal()).shop).toMatch(/^once: Produce v9 from shop at \d\d:/);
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

test('an error keeps the request from the broker, in old and new versions', async () => {
  const topic = await createTopic();
  const offsets = [
    {
      name: topic,
      partitions: [
        { partitionIndex: 0, committedOffset: 1n, committedLeaderEpoch: -1, committedMetadata: '' },
      ],
    },
  ];
  const requests: [Api, () => Promise<unknown>][] = [
    ['Produce', () => write(topic, 'refused')],
    ['Produce', () => write(topic, 'refused', kafka.produceV7)],
    ['OffsetCommit', () => send((each) => kafka.offsetCommitV8.api.async(each, 'g', -1, '', null, offsets))],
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
  await inject({ api, do: 'error', error: 'KAFKA_STORAGE_ERROR' });
  for (const [name, request] of requests) {
    expect([name, ...new Set(await request().then(() => [], errorNamesOf))]).toEqual([
      name,
      'KAFKA_STORAGE_ERROR',
    ]);
  }
  expect(await read(topic)).toEqual(['first']);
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
  await expect(fault.heal()).rejects.toThrow(
    /lose-answer for EndTxn affected too few requests \(0 from shop\); the proxy forwarded these requests: .*Produce from shop/,
  );
  expect(cluster.faults()).toEqual([]);
});
