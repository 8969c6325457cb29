import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { SetupTopic } from '../../model/cluster/setup.ts';
import { fetchOffer, type ResponseOf, sendRequest } from './apis.ts';
import type { Attempt } from './attempt.ts';
import { type BrokerConnections, brokerConnections } from './broker-connections.ts';
import { getResponse, nameErrorCode, platformaticError } from './client-errors.ts';
import { platformatic } from './libraries.ts';
import {
  acceptOnRetry,
  describeError,
  errorNamesOf,
  fetchMetadata,
  type Request,
  requestTimeoutMs,
  sendTo,
  sendWithRetries,
} from './request.ts';

export interface TopicSpec extends SetupTopic {
  /**
   * The brokers of each partition, its leader first. Only for clusters of kafka-chaos: see
   * watch/placement.ts.
   */
  replicas?: readonly (readonly number[])[];
}

/** Errors in the requested topic, not in the cluster. */
const invalidTopicErrors = new Set([
  'INVALID_CONFIG',
  'INVALID_TOPIC_EXCEPTION',
  'INVALID_PARTITIONS',
  'POLICY_VIOLATION',
]);

/**
 * @throws UsageError if Kafka refuses the name, the configuration or the number of partitions
 * @throws EnvironmentError if the topic cannot be created within a minute
 */
export async function createTopic(connections: BrokerConnections, topic: TopicSpec): Promise<void> {
  const failure = `topic ${topic.name} cannot be created`;
  try {
    await create(connections, [topic], requestTimeoutMs, failure, [tooFewBrokers]);
  } catch (error) {
    throw isInvalidTopic(error) ? new UsageError((error as Error).message) : error;
  }
}

/** Brokers register one by one after a start: until then there are too few of them. */
const tooFewBrokers = 'INVALID_REPLICATION_FACTOR';

const isInvalidTopic = (error: unknown): boolean =>
  errorNamesOf((error as Error).cause).some((name) => invalidTopicErrors.has(name));

/** Like `createTopic`, but with one request for up to 100 topics. A topic that exists is no error. */
export async function createTopicsTogether(
  connections: BrokerConnections,
  topics: readonly TopicSpec[],
): Promise<void> {
  // Kafka decides about each topic by itself, so a retry finds some of them created.
  const transient = [tooFewBrokers, 'TOPIC_ALREADY_EXISTS'];
  for (let at = 0; at < topics.length; at += topicsPerRequest) {
    const some = topics.slice(at, at + topicsPerRequest);
    try {
      await create(connections, some, requestTimeoutMs, 'the topics cannot be created', transient);
    } catch (error) {
      if (!isInvalidTopic(error)) throw error;
      const answers = getResponse<ResponseOf<'CreateTopics'>>((error as Error).cause).topics;
      const { name, errorCode, errorMessage } = answers.find(({ errorCode }) =>
        invalidTopicErrors.has(nameErrorCode(errorCode)),
      )!;
      const reason = [nameErrorCode(errorCode), errorMessage].filter(Boolean).join(', ');
      throw new UsageError(`topic ${name} cannot be created: ${reason}`);
    }
  }
}

/** @returns why Kafka would refuse the topic; undefined if it would not. It creates nothing. */
export async function explainRefusedTopic(
  connections: BrokerConnections,
  topic: TopicSpec,
): Promise<string | undefined> {
  try {
    await sendWithRetries(connections, 'controller', `topic ${topic.name} cannot be created`, (connection) =>
      sendRequest(connection, 'CreateTopics', [toWire(topic)], requestTimeoutMs, true),
    );
    return undefined;
  } catch (error) {
    const cause = (error as Error).cause as Error;
    if (errorNamesOf(cause).length === 0) throw error;
    return describeError(cause);
  }
}

/**
 * @param existing the number of partitions that the topic has
 * @param replicas the brokers of each new partition, its leader first
 * @throws EnvironmentError if Kafka refuses them
 */
export async function addPartitions(
  connections: BrokerConnections,
  name: string,
  existing: number,
  replicas: readonly number[][],
): Promise<void> {
  const assignments = replicas.map((brokerIds) => ({ brokerIds }));
  const topic = { name, count: existing + replicas.length, assignments };
  const request = acceptOnRetry('INVALID_PARTITIONS', (connection) =>
    sendRequest(connection, 'CreatePartitions', [topic], requestTimeoutMs, false),
  );
  await sendWithRetries(connections, 'controller', `partitions cannot be added to topic ${name}`, request);
}

async function create(
  connections: BrokerConnections,
  topics: readonly TopicSpec[],
  timeoutMs: number,
  failure: string,
  transient: readonly string[] = [],
): Promise<void> {
  const request = acceptOnRetry('TOPIC_ALREADY_EXISTS', (connection) =>
    sendRequest(connection, 'CreateTopics', topics.map(toWire), timeoutMs, false),
  );
  await sendWithRetries(connections, 'controller', failure, request, transient);
}

function toWire({ name, partitions, replicationFactor, config, replicas }: TopicSpec) {
  const configs = Object.entries(config).map(([key, value]) => ({ name: key, value }));
  if (replicas === undefined)
    return { name, numPartitions: partitions, replicationFactor, assignments: [], configs };
  const assignments = replicas.map((brokerIds, partitionIndex) => ({
    partitionIndex,
    brokerIds: [...brokerIds],
  }));
  return { name, numPartitions: -1, replicationFactor: -1, assignments, configs };
}

/** Topics of the same shape, named `prefix-0`, `prefix-1` and so on. */
interface ManyTopics {
  prefix: string;
  count: number;
  partitions: number;
  replicationFactor: number;
}

const topicsPerRequest = 100;
/** In ZooKeeper mode the response waits until every partition has a leader: long for 100 topics. */
const bulkTimeoutMs = 60_000;
const leadersWithinMs = 300_000;

/** Connections that wait long enough for the response to a request with 100 topics. */
export function openBulkConnections(access: Access): BrokerConnections {
  return brokerConnections(access, {
    clientId: 'kafka-chaos-topic-creator',
    requestTimeoutMs: bulkTimeoutMs + 5_000,
  });
}

/**
 * Creates topics, 100 per request and one request at a time, and waits until every partition has a leader.
 * @returns the number of requests, and the time from the first request to the last response
 * @throws EnvironmentError if Kafka refuses a topic, or a partition has no leader after five minutes
 */
export async function createTopics(
  connections: BrokerConnections,
  { prefix, count, partitions, replicationFactor }: ManyTopics,
  signal: AbortSignal,
) {
  const shape = { partitions, replicationFactor, config: {} };
  const topics = Array.from({ length: count }, (_, number) => ({ name: `${prefix}-${number}`, ...shape }));
  const beganMs = performance.now();
  let requests = 0;
  for (let at = 0; at < count; at += topicsPerRequest, requests++) {
    signal.throwIfAborted();
    const some = topics.slice(at, at + topicsPerRequest);
    await create(
      connections,
      some,
      bulkTimeoutMs,
      `the batch of topics that starts with ${some[0]!.name} cannot be created`,
    );
  }
  const acceptedMs = performance.now() - beganMs;
  await waitForLeaders(connections, topics, signal);
  return { requests, acceptedMs };
}

/**
 * Creates topics one after the other, and deletes each as soon as its partitions have leaders.
 * @throws EnvironmentError if Kafka refuses the creation or the deletion
 */
export async function churnTopics(
  connections: BrokerConnections,
  { prefix, count, ...shape }: ManyTopics,
  signal: AbortSignal,
): Promise<void> {
  for (let number = 0; number < count; number++) {
    const topic = { ...shape, prefix: `${prefix}-${number}`, count: 1 };
    await createTopics(connections, topic, signal);
    const name = `${topic.prefix}-0`;
    const request = acceptOnRetry('UNKNOWN_TOPIC_OR_PARTITION', (connection) =>
      sendRequest(connection, 'DeleteTopics', [{ name }], bulkTimeoutMs),
    );
    await sendWithRetries(connections, 'controller', `topic ${name} cannot be deleted`, request);
  }
}

async function waitForLeaders(
  connections: BrokerConnections,
  topics: readonly TopicSpec[],
  signal: AbortSignal,
): Promise<void> {
  const missing = new Map(topics.map(({ name, partitions }) => [name, partitions]));
  const haveAllLeaders = async () => {
    const found = await connections.sendToAny((connection) => fetchMetadata(connection, [...missing.keys()]));
    for (const { name, partitions } of found.topics) {
      const haveLeaders = partitions.every(({ leaderId }) => leaderId >= 0);
      if (haveLeaders && partitions.length === missing.get(name ?? '')) missing.delete(name ?? '');
    }
    return missing.size === 0;
  };
  if (await waitUntil(haveAllLeaders, { atMostMs: leadersWithinMs, signal })) return;
  const [example] = missing.keys();
  throw new EnvironmentError(
    `${missing.size} of ${topics.length} topics have no leader after ${leadersWithinMs / 1_000} s, for example ${example}`,
  );
}

/** Single attempts on connections of their own, without retries: the attempt itself is what is measured. */
export interface TopicRequests {
  create(topic: string): Promise<Attempt>;
  /** Polls until metadata shows the topic with a leader: brokers learn of new topics a bit later. */
  describe(topic: string): Promise<Attempt>;
  delete(topic: string): Promise<Attempt>;
  close(): Promise<void>;
}

const describePollMs = 20;

/** @param timeoutMs how long the controller may take to create or delete a topic */
export function topicRequests(access: Access, clientId: string, timeoutMs = requestTimeoutMs): TopicRequests {
  const connections = brokerConnections(access, { clientId, requestTimeoutMs: timeoutMs + 1_000 });
  const attempt = async (request: Request<unknown>): Promise<Attempt> => {
    let isSent = false;
    try {
      await sendTo(connections, 'controller', async (connection) => {
        await fetchOffer(connection);
        isSent = true;
        return await request(connection);
      });
      return { outcome: 'ok' };
    } catch (error) {
      return failedRequest(error as Error, isSent);
    }
  };
  return {
    create(name) {
      const topic = toWire({ name, partitions: 1, replicationFactor: 1, config: {} });
      return attempt((connection) => sendRequest(connection, 'CreateTopics', [topic], timeoutMs, false));
    },
    async describe(topic) {
      const deadline = performance.now() + requestTimeoutMs;
      for (;;) {
        try {
          const { topics } = await connections.sendToAny((connection) => fetchMetadata(connection, [topic]));
          const [partition] = topics[0]?.partitions ?? [];
          if (partition !== undefined && partition.leaderId >= 0) return { outcome: 'ok' };
          const name = partition === undefined ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'LEADER_NOT_AVAILABLE';
          if (performance.now() >= deadline) return { outcome: 'fail', error: { name } };
        } catch (error) {
          return failedRequest(error as Error, error instanceof platformatic.TimeoutError);
        }
        await sleep(describePollMs);
      }
    },
    delete: (name) => attempt((connection) => sendRequest(connection, 'DeleteTopics', [{ name }], timeoutMs)),
    close: () => connections.close(),
  };
}

/**
 * Errors with which Kafka refuses a request before it changes anything. Two errors are missing on purpose:
 * NOT_CONTROLLER, because a KRaft controller that resigns also sends it for records that it has appended, and
 * the next controller may commit them (QuorumController fails its deferred events when it resigns); and
 * REQUEST_TIMED_OUT.
 */
const refusals = new Set([
  'INVALID_REPLICATION_FACTOR',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'POLICY_VIOLATION',
  'THROTTLING_QUOTA_EXCEEDED',
  'TOPIC_DELETION_DISABLED',
  'TOPIC_AUTHORIZATION_FAILED',
  'CLUSTER_AUTHORIZATION_FAILED',
]);

/**
 * The outcome of a request that failed: `fail` only if it certainly changed nothing.
 * @param isSent whether the request was handed to the network
 */
export function failedRequest(thrown: Error, isSent: boolean): Attempt {
  const error = platformaticError(thrown);
  // sendTo throws a plain Error if metadata names no controller.
  if (!isSent && error.name === 'Error') {
    return { outcome: 'fail', error: { name: 'CONTROLLER_UNKNOWN_TO_CLIENT' } };
  }
  return { outcome: !isSent || refusals.has(error.name) ? 'fail' : 'unknown', error };
}
