import * as kafkajs from 'kafkajs';
import { expect, test } from 'vitest';
import { kafkajsError } from '../../../src/kafka/requests/client-errors.ts';

/** kafkajs's types lack some errors, and have wrong arguments. */
const thrown = (name: string, ...args: unknown[]) =>
  new (kafkajs as unknown as Record<string, new (...args: unknown[]) => Error>)[name]!(...args);

test.each([
  ['CLIENT_TIMEOUT', thrown('KafkaJSRequestTimeoutError', 'timed out', {})],
  ['CONNECTION_CLOSED', thrown('KafkaJSConnectionClosedError', 'closed', {})],
  ['ECONNREFUSED', thrown('KafkaJSConnectionError', 'refused', { code: 'ECONNREFUSED' })],
  ['CONNECTION_FAILED', thrown('KafkaJSConnectionError', 'failed', {})],
  ['LEADER_UNKNOWN_TO_CLIENT', thrown('KafkaJSBrokerNotFound', 'not found')],
  ['NOT_CONNECTED', new Error('Broker not connected')],
  ['TypeError', new TypeError('undefined is not a function')],
])('%s', (name, error) => {
  expect(kafkajsError(error)).toEqual({ name });
  // After the last retry the real error is the cause.
  const wrapped = thrown('KafkaJSNumberOfRetriesExceeded', error, { retryCount: 0, retryTime: 300 });
  expect(kafkajsError(Object.assign(wrapped, { cause: error }))).toEqual({ name });
});

test("uses Kafka's current name and code for an error response", () => {
  const old = { type: 'NOT_LEADER_FOR_PARTITION', code: 6, message: 'not the leader' };
  expect(kafkajsError(thrown('KafkaJSProtocolError', old))).toEqual({
    name: 'NOT_LEADER_OR_FOLLOWER',
    code: 6,
  });
});
