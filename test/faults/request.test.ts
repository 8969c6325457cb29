import { protocolAPIsByName, protocolErrors, Reader } from '@platformatic/kafka';
import { metadataV9, metadataV12 } from '@platformatic/kafka/apis';
import { expect, expectTypeOf, test } from 'vitest';
import type { FaultContext } from '../../src/faults/fault.ts';
import type { ParametersOf } from '../../src/faults/index.ts';
import {
  createRule,
  listErrorConditions,
  matchClient,
  requestParameters,
} from '../../src/faults/request-rule.ts';
import { failed } from '../../src/kafka/requests/attempt.ts';
import { encodeMetadata } from '../../src/kafka/requests/stored-metadata.ts';
import { errorCodes, errorsByApi } from '../../src/model/cluster/broker-errors.ts';
import { apiKeys } from '../../src/model/cluster/requests.ts';
import { useSchema } from '../../src/runner/fault-use.ts';

test("the numbers of APIs and errors are Kafka's", () => {
  for (const [name, code] of Object.entries(errorCodes))
    expect([name, protocolErrors[name]?.code]).toEqual([name, code]);
  // The library lacks requests that only brokers send.
  const known = Object.entries(apiKeys).filter(([name]) => name in protocolAPIsByName);
  expect(known.length).toBeGreaterThan(20);
  for (const [name, key] of known) expect([name, protocolAPIsByName[name]]).toEqual([name, key]);
});

test('an editor completes the names of APIs and errors', () => {
  type Given = ParametersOf<'request'>;
  expectTypeOf<'EndTxn'>().toExtend<Given['api']>();
  expectTypeOf<'EndTransaction'>().not.toExtend<Given['api']>();
  expectTypeOf<'NOT_COORDINATOR'>().toExtend<Given['error']>();
  expectTypeOf<'NO_COORDINATOR'>().not.toExtend<Given['error']>();
});

test('without a target, it is for the links of clients', () => {
  const use = useSchema({}).parse({ fault: 'request', with: { api: 'Produce', do: 'lose-answer' } });
  expect(use.target).toEqual({ from: 'clients', to: { allOf: 'broker' } });
});

test.each([
  [{ api: 'Produce', do: 'delay-answer' }, 'delay-answer needs delayMs'],
  [{ api: 'Produce', do: 'lose-answer', delayMs: 5 }, 'lose-answer does not accept delayMs'],
  [{ api: 'Heartbeat', do: 'error' }, 'error needs error'],
  [
    { api: 'ListOffsets', do: 'error', error: 'NOT_COORDINATOR' },
    "do: 'error' works only for these requests: Produce, ",
  ],
  [{ api: 'Produce', do: 'old-answer' }, "do: 'old-answer' works only for Metadata"],
])('refuses %j', (parameters, message) => {
  expect(requestParameters.safeParse(parameters).error?.issues[0]?.message).toContain(message);
});

test.each([
  ['Produce', 'DUPLICATE_SEQUENCE_NUMBER'],
  ['Produce', 'NETWORK_EXCEPTION'],
  ['Produce', 'NOT_COORDINATOR'],
  ['Produce', 'constructor'],
  ['Fetch', 'NOT_ENOUGH_REPLICAS'],
  ['Heartbeat', 'COORDINATOR_LOAD_IN_PROGRESS'],
  ['EndTxn', 'KAFKA_STORAGE_ERROR'],
])('refuses to answer %s with %s, which no broker does', (api, error) => {
  const { issues = [] } = requestParameters.safeParse({ api, do: 'error', error }).error ?? {};
  expect(issues.map(({ message }) => message)).toEqual([
    expect.stringMatching(
      `^a broker never returns ${error} for ${api} requests; choose one of .*UNKNOWN_SERVER`,
    ),
  ]);
});

test('an error must be possible for each API of a list', () => {
  const parameters = { api: ['OffsetCommit', 'Fetch'], do: 'error', error: 'NOT_COORDINATOR' };
  expect(requestParameters.safeParse(parameters).error?.message).toContain('NOT_COORDINATOR for Fetch');
});

test.each([
  ['Produce', 'NOT_ENOUGH_REPLICAS', 19, { only: 'acks-all' }],
  ['Produce', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', 20, { only: 'acks-all', effect: 'appended' }],
  ['Produce', 'REQUEST_TIMED_OUT', 7, { only: 'acks-all', effect: 'appended' }],
  ['Fetch', 'OFFSET_OUT_OF_RANGE', 1, {}],
  ['Fetch', 'FENCED_LEADER_EPOCH', 74, { since: 9, only: 'leader-epoch' }],
  ['Fetch', 'UNKNOWN_TOPIC_ID', 100, { since: 13 }],
  ['Heartbeat', 'UNKNOWN_MEMBER_ID', 25, { only: 'member', effect: 'member-removed' }],
] as const)('the proxy learns when a broker answers %s with %s', async (api, error, code, errorCase) => {
  const { rule } = await createRule({} as FaultContext, requestParameters.parse({ api, do: 'error', error }));
  expect([rule.error, rule.errorCases]).toEqual([code, { [apiKeys[api]]: errorCase }]);
});

test('a write that the broker has appended never counts as certainly failed', () => {
  const appended = Object.entries(errorsByApi.Produce!).filter(([, { effect }]) => effect === 'appended');
  const outcomes = appended.map(([name]) => failed({ name }, [{ server: 'b1', answer: name }]).outcome);
  expect(outcomes).toEqual(['unknown', 'unknown']);
});

test('a fault that affects no request says which requests can get its error', () => {
  expect(listErrorConditions({ api: ['Produce', 'Fetch'], do: 'error', error: 'CORRUPT_MESSAGE' })).toEqual(
    [],
  );
  expect(listErrorConditions({ api: 'Fetch', do: 'error', error: 'FENCED_LEADER_EPOCH' })).toEqual([
    'a broker returns FENCED_LEADER_EPOCH only for Fetch requests with a leader epoch in version 9 or newer',
  ]);
});

test('a client is named by its id, or as a library of the run', () => {
  const ids = [
    'kafka-chaos-java',
    'kafka-chaos-java4',
    'kafka-chaos-java-share',
    'kafka-chaos-consumer-17',
    'a.b',
    'axb',
  ];
  const find = (name: string) => ids.filter((id) => new RegExp(matchClient(name)).test(id));
  expect(['java', 'kafkajs', 'a.b'].map(find)).toEqual([
    ['kafka-chaos-java'],
    ['kafka-chaos-consumer-17'],
    ['a.b'],
  ]);
});

test.each([
  [9, metadataV9],
  [12, metadataV12],
])('a client library reads stored metadata of version %i', (version, { parseResponse }) => {
  const partition = {
    errorCode: 0,
    partitionIndex: 0,
    leaderId: 2,
    leaderEpoch: 5,
    replicaNodes: [2, 1],
    isrNodes: [2],
    offlineReplicas: [1],
  };
  const topic = { errorCode: 0, name: 'orders', isInternal: false, partitions: [partition] };
  const brokers = [{ nodeId: 2, host: 'b2', port: 9092, rack: null }];
  const topicId = '0a0b0c0d-0000-4000-8000-000000000001';
  const stored = encodeMetadata({
    throttleTimeMs: 0,
    brokers,
    clusterId: 'c',
    controllerId: 2,
    topics: [{ ...topic, topicId, topicAuthorizedOperations: 0 }],
  });
  // Behind the tagged fields of the header.
  const reader = Reader.from(Buffer.from(stored[version]!, 'base64').subarray(1));
  expect(parseResponse(1, 3, version, reader)).toMatchObject({ brokers, clusterId: 'c', topics: [topic] });
});
