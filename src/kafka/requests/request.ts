import type { Connection } from '@platformatic/kafka';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import { type ResponseOf, sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { getResponse } from './client-errors.ts';
import { platformatic } from './libraries.ts';

export type Request<T> = (connection: Connection) => Promise<T>;

/**
 * The broker that a request has to reach. Topics, reassignments and elections belong to the controller; a
 * broker's own configuration to that broker, given by its id; any broker answers or forwards everything else.
 */
type Receiver = 'controller' | 'any' | number;

/** How long Kafka may work on a request, in ms: less than a connection waits for the response. */
export const requestTimeoutMs = 4_000;
/** Long enough for a new controller, also after a restart of the whole quorum. */
const retries = { retries: 60, minTimeout: 100, maxTimeout: 1_000, maxRetryTime: 60_000 };

/** Errors that pass when the cluster has a controller again. */
export const transientErrors = new Set([
  'NOT_CONTROLLER',
  'NOT_LEADER_OR_FOLLOWER',
  'BROKER_NOT_AVAILABLE',
  'LEADER_NOT_AVAILABLE',
  'REQUEST_TIMED_OUT',
]);

/** Sends a request once. In ZooKeeper mode brokers do not forward requests to the controller. */
export async function sendTo<T>(
  connections: BrokerConnections,
  receiver: Receiver,
  request: Request<T>,
): Promise<T> {
  if (receiver === 'any') return await connections.sendToAny(request);
  const { controllerId, brokers } = await connections.sendToAny((connection) =>
    fetchMetadata(connection, []),
  );
  const id = receiver === 'controller' ? controllerId : receiver;
  const broker = brokers.find(({ nodeId }) => nodeId === id);
  if (broker !== undefined) return await connections.send(formatServer(broker), request);
  throw new Error(
    receiver === 'controller'
      ? 'the cluster has no controller'
      : `broker ${id} is not in the cluster's metadata`,
  );
}

/**
 * Retries for up to a minute after lost responses and errors that pass by themselves.
 * @param failure what the error message begins with
 * @param alsoTransient errors that pass by themselves for this request
 * @throws EnvironmentError whose cause is Kafka's response
 */
export async function retryRequest<T>(
  failure: string,
  attempt: () => Promise<T>,
  alsoTransient: readonly string[] = [],
): Promise<T> {
  const isTransient = (name: string) => transientErrors.has(name) || alsoTransient.includes(name);
  try {
    return await pRetry(attempt, {
      ...retries,
      shouldRetry: ({ error }) => errorNamesOf(error).every(isTransient),
    });
  } catch (error) {
    throw new EnvironmentError(`${failure}: ${describeError(error as Error)}`, { cause: error });
  }
}

export async function sendWithRetries<T>(
  connections: BrokerConnections,
  receiver: Receiver,
  failure: string,
  request: Request<T>,
  alsoTransient?: readonly string[],
): Promise<T> {
  return await retryRequest(failure, () => sendTo(connections, receiver, request), alsoTransient);
}

/**
 * Treats an error as success from the second attempt on: the first one did it, and its response was lost.
 * @param name Kafka's name of the error, such as TOPIC_ALREADY_EXISTS
 */
export function acceptOnRetry(name: string, request: Request<unknown>): Request<void> {
  let attempts = 0;
  return async (connection) => {
    attempts++;
    try {
      await request(connection);
    } catch (error) {
      const names = errorNamesOf(error);
      if (attempts === 1 || names.length === 0 || names.some((each) => each !== name)) throw error;
    }
  };
}

/** The result, or undefined while the cluster cannot answer: for callers that try again while it recovers. */
export async function ifPossible<T>(attempt: Promise<T>): Promise<T | undefined> {
  try {
    return await attempt;
  } catch (error) {
    if (error instanceof EnvironmentError) return undefined;
    throw error;
  }
}

/** The result, or undefined if the login has no permission for the request. */
export const ifAllowed = <T>(attempt: Promise<T>): Promise<T | undefined> =>
  unlessRefused(attempt, /AUTHORIZATION_FAILED$/);

/** The result, or undefined if the broker does not support the request. */
export const ifOffered = <T>(attempt: Promise<T>): Promise<T | undefined> =>
  unlessRefused(attempt, /^UNSUPPORTED_VERSION$/);

/**
 * The result, or undefined if the login has no permission for the request, or the broker does not support it,
 * at least for this resource.
 */
export const ifAvailable = <T>(attempt: Promise<T>): Promise<T | undefined> =>
  ifAllowed(unlessRefused(attempt, /^(UNSUPPORTED_VERSION|INVALID_REQUEST)$/));

async function unlessRefused<T>(attempt: Promise<T>, refusal: RegExp): Promise<T | undefined> {
  try {
    return await attempt;
  } catch (error) {
    const names = [...errorNamesOf(error), ...errorNamesOf((error as Error).cause)];
    if (names.some((name) => refusal.test(name))) return undefined;
    throw error;
  }
}

/** The address of a broker in the metadata. */
export const formatServer = ({ host, port }: { host: string; port: number }): string => `${host}:${port}`;

/** Kafka's names of the errors in a response; none if there was no response. */
export function errorNamesOf(error: unknown): string[] {
  if (!(error instanceof platformatic.ResponseError)) return [];
  return error.errors.map((each: Error & { apiId?: string }) => each.apiId ?? each.message);
}

/** Kafka's names of the errors, each with the broker's own message. */
export function describeError(error: Error): string {
  if (!(error instanceof platformatic.ResponseError)) return error.message;
  const messages = error.errors.map(
    (each: Error & { serverErrorMessage?: string | null }) => each.serverErrorMessage,
  );
  return errorNamesOf(error)
    .map((name, index) => [name, messages[index]].filter(Boolean).join(', '))
    .join('; ');
}

/** Fetches the metadata of these topics, or of all (null), also if some of them have errors. */
export async function fetchMetadata(
  connection: Connection,
  topics: string[] | null,
  { listAllowed = false } = {},
): Promise<ResponseOf<'Metadata'>> {
  return await sendRequest(connection, 'Metadata', topics, false, listAllowed).catch(
    getResponse<ResponseOf<'Metadata'>>,
  );
}
