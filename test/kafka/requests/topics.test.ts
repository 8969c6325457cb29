import { NetworkError, ResponseError, TimeoutError } from '@platformatic/kafka';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../../src/base/errors.ts';
import type { BrokerConnections } from '../../../src/kafka/requests/broker-connections.ts';
import {
  churnTopics,
  createTopic,
  createTopics,
  createTopicsTogether,
  failedRequest,
} from '../../../src/kafka/requests/topics.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { fakeConnection } from './fake-connection.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const apiKeys = { metadata: 3, createTopics: 19, deleteTopics: 20 };
const accepted = { topics: [] };
const errors = (...codes: number[]) =>
  new ResponseError(
    apiKeys.createTopics,
    7,
    Object.fromEntries(codes.map((code, index) => [`/topics/${index}`, [code, null]])),
    {},
  );

interface Topic {
  name: string;
  partitions: { leaderId: number }[];
}

/** Responds as given, and counts the requests. */
function clusterOf(answers: {
  create?: (nth: number) => unknown;
  delete?: (nth: number) => unknown;
  /** The topics in metadata. */
  topics: () => Topic[];
}) {
  const requests = { create: 0, delete: 0, metadata: 0 };
  const answer = (apiKey: number): unknown => {
    if (apiKey === apiKeys.createTopics) return (answers.create ?? (() => accepted))(requests.create++);
    if (apiKey === apiKeys.deleteTopics) return (answers.delete ?? (() => accepted))(requests.delete++);
    const brokers = [{ nodeId: 1, host: 'b', port: 1 }];
    const metadata = { controllerId: 1, brokers, topics: answers.topics() };
    requests.metadata++;
    const hasErrors = metadata.topics.some(({ partitions }) => partitions.length === 0);
    return hasErrors
      ? new ResponseError(apiKeys.metadata, 12, { '/topics/0': [3, null] }, metadata)
      : metadata;
  };
  const connection = fakeConnection({
    send(apiKey: number, ...rest: unknown[]) {
      const done = rest.at(-1) as (error: unknown, answer?: unknown) => void;
      const response = answer(apiKey);
      if (response instanceof Error) done(response);
      else done(null, response);
    },
  });
  const connections: BrokerConnections = {
    send: (_, request) => request(connection),
    sendToAny: (request) => request(connection),
    close: async () => {},
  };
  return { connections, requests };
}

const topicsWithLeader = (count: number, partitions = 1, leaderId = 1): Topic[] =>
  Array.from({ length: count }, (_, number) => ({
    name: `t-${number}`,
    partitions: Array.from({ length: partitions }, () => ({ leaderId })),
  }));
const shape = { prefix: 't', partitions: 1, replicationFactor: 1 };
const notAborted = () => new AbortController().signal;

function create(
  cluster: ReturnType<typeof clusterOf>,
  topics: { count: number; partitions?: number },
  signal = notAborted(),
) {
  return createTopics(cluster.connections, { ...shape, ...topics }, signal);
}

describe('createTopics', () => {
  test('sends a hundred topics per request', async () => {
    const cluster = clusterOf({ topics: () => topicsWithLeader(250) });
    expect(await create(cluster, { count: 250 })).toMatchObject({ requests: 3 });
    expect(cluster.requests.create).toBe(3);
  });

  test('waits until every partition has a leader', async () => {
    const begun = performance.now();
    const stages = [
      [500, [...topicsWithLeader(1, 2), { name: 't-1', partitions: [] }]],
      [900, [...topicsWithLeader(1, 2), { name: 't-1', partitions: [{ leaderId: 1 }] }]],
      [1_500, [...topicsWithLeader(1, 2), { name: 't-1', partitions: [{ leaderId: 1 }, { leaderId: -1 }] }]],
    ] as const;
    const topics = () =>
      structuredClone(
        stages.find(([untilMs]) => performance.now() - begun < untilMs)?.[1] ?? topicsWithLeader(2, 2),
      ) as Topic[];
    const { acceptedMs } = await create(clusterOf({ topics }), { count: 2, partitions: 2 });
    expect(acceptedMs).toBeLessThan(100);
    expect(performance.now() - begun).toBeGreaterThanOrEqual(1_500);
    expect(performance.now() - begun).toBeLessThan(1_700);
  });

  test('retries without a controller or a response, and accepts topics that exist by then', async () => {
    const notController = errors(41);
    const lost = new NetworkError('Connection closed');
    const exists = errors(36, 36);
    const cluster = clusterOf({
      create: (nth) => [notController, lost, exists][nth],
      topics: () => topicsWithLeader(2),
    });
    expect(await create(cluster, { count: 2 })).toMatchObject({ requests: 1 });
    expect(cluster.requests.create).toBe(3);
  });

  test('throws the reason of a refusal, without a retry', async () => {
    const cluster = clusterOf({ create: () => errors(38), topics: () => topicsWithLeader(0) });
    await expect(create(cluster, { count: 2 })).rejects.toThrow(
      'the batch of topics that starts with t-0 cannot be created: INVALID_REPLICATION_FACTOR',
    );
    expect(cluster.requests.create).toBe(1);
  });

  test('throws the number of topics that get no leader', async () => {
    const cluster = clusterOf({
      topics: () => [...topicsWithLeader(2), ...topicsWithLeader(3, 1, -1).slice(2)],
    });
    await expect(create(cluster, { count: 3 })).rejects.toThrow(
      '1 of 3 topics have no leader after 300 s, for example t-2',
    );
  });

  test('stops waiting when the run is interrupted', async () => {
    const end = new AbortController();
    setTimeout(() => end.abort(new Error('interrupted')), 1_000);
    await expect(
      create(clusterOf({ topics: () => topicsWithLeader(1, 1, -1) }), { count: 1 }, end.signal),
    ).rejects.toThrow('interrupted');
  });
});

describe('createTopicsTogether', () => {
  const topics = ['a', 'b', 'c'].map((name) => ({ name, partitions: 1, replicationFactor: 3, config: {} }));

  test('needs one request', async () => {
    const cluster = clusterOf({ topics: () => [] });
    await createTopicsTogether(cluster.connections, topics);
    expect(cluster.requests.create).toBe(1);
  });

  test('retries until Kafka has created the last of them', async () => {
    const responses = [errors(38), errors(36, 36, 38), errors(36, 36)];
    const cluster = clusterOf({ create: (nth) => responses[nth], topics: () => [] });
    await createTopicsTogether(cluster.connections, topics);
    expect(cluster.requests.create).toBe(3);
  });

  test('names the topic that Kafka refuses', async () => {
    const answers = [0, 40, 0].map((errorCode, i) => ({
      ...topics[i],
      errorCode,
      errorMessage: 'too small',
    }));
    const refusal = new ResponseError(
      apiKeys.createTopics,
      7,
      { '/topics/1': [40, null] },
      { topics: answers },
    );
    const cluster = clusterOf({ create: () => refusal, topics: () => [] });
    await expect(createTopicsTogether(cluster.connections, topics)).rejects.toThrow(
      new UsageError('topic b cannot be created: INVALID_CONFIG, too small'),
    );
  });
});

describe('createTopic', () => {
  const topic = { name: 't-0', partitions: 1, replicationFactor: 3, config: {} };

  test('retries while too few brokers have registered, and after a lost response', async () => {
    const responses = [errors(38), new NetworkError('Connection closed'), errors(36)];
    const cluster = clusterOf({ create: (nth) => responses[nth], topics: () => [] });
    await createTopic(cluster.connections, topic);
    expect(cluster.requests.create).toBe(3);
  });

  test.each([
    ['a topic that exists already', 36, EnvironmentError],
    ['an invalid configuration', 40, UsageError],
  ])('rejects %s', async (_, code, type) => {
    const cluster = clusterOf({ create: () => errors(code), topics: () => [] });
    await expect(createTopic(cluster.connections, topic)).rejects.toThrow(type);
    expect(cluster.requests.create).toBe(1);
  });
});

describe('churnTopics', () => {
  const deletion = (code: number) =>
    new ResponseError(apiKeys.deleteTopics, 6, { '/responses/0': [code, null] }, {});
  const any = () =>
    Array.from({ length: 3 }, (_, number) => ({ ...topicsWithLeader(1)[0]!, name: `t-${number}-0` }));
  const churn = (cluster: ReturnType<typeof clusterOf>) =>
    churnTopics(cluster.connections, { ...shape, count: 3 }, notAborted());

  test('creates and deletes each topic', async () => {
    const cluster = clusterOf({ topics: any });
    await churn(cluster);
    expect(cluster.requests).toMatchObject({ create: 3, delete: 3 });
  });

  test('accepts a topic that an earlier attempt deleted', async () => {
    const answers = [deletion(7), deletion(3), accepted, accepted];
    const cluster = clusterOf({ topics: any, delete: (nth) => answers[nth]! });
    await churn(cluster);
    expect(cluster.requests.delete).toBe(4);
  });

  test('throws if Kafka refuses a deletion', async () => {
    const cluster = clusterOf({ topics: any, delete: () => deletion(73) });
    await expect(churn(cluster)).rejects.toThrow(/^topic t-0-0 cannot be deleted/);
  });
});

describe('failedRequest', () => {
  test.each([
    [7, 'REQUEST_TIMED_OUT', 'unknown'],
    [41, 'NOT_CONTROLLER', 'unknown'],
    [38, 'INVALID_REPLICATION_FACTOR', 'fail'],
    [3, 'UNKNOWN_TOPIC_OR_PARTITION', 'fail'],
  ] as const)('maps error code %i to %s with the outcome %s', (code, name, outcome) => {
    expect(failedRequest(errors(code), true)).toEqual({ outcome, error: { name, code } });
  });

  test('returns fail if the request was never sent', () => {
    const refused = new NetworkError('failed', {
      cause: Object.assign(new Error(), { code: 'ECONNREFUSED' }),
    });
    expect(failedRequest(refused, false)).toEqual({ outcome: 'fail', error: { name: 'ECONNREFUSED' } });
    expect(failedRequest(new TimeoutError('Connection timed out'), false)).toMatchObject({ outcome: 'fail' });
    expect(failedRequest(new Error('the cluster has no controller'), false)).toEqual({
      outcome: 'fail',
      error: { name: 'CONTROLLER_UNKNOWN_TO_CLIENT' },
    });
  });

  test('returns unknown if a sent request has no response', () => {
    expect(failedRequest(new TimeoutError('Request timed out'), true)).toEqual({
      outcome: 'unknown',
      error: { name: 'CLIENT_TIMEOUT' },
    });
    expect(failedRequest(new NetworkError('Connection closed'), true)).toEqual({
      outcome: 'unknown',
      error: { name: 'CONNECTION_CLOSED' },
    });
  });
});
