import { MultipleErrors, NetworkError, TimeoutError } from '@platformatic/kafka';
import kafkajs from 'kafkajs';
import { expect, test } from 'vitest';
import { explainError } from '../../src/base/defect.ts';
import { EnvironmentError, isDefect } from '../../src/base/errors.ts';
import { NoTurnError } from '../../src/kafka/requests/budget/broker-budget.ts';

const ofKafkajs = new kafkajs.KafkaJSConnectionError('Connection timeout');

test.each([
  new TimeoutError('Request timed out'),
  new NoTurnError('Connection to broker:9092 timed out.'),
  new MultipleErrors('failed twice', [new NetworkError('Connection closed')]),
  new AggregateError([new TimeoutError('Request timed out')]),
  new kafkajs.KafkaJSRequestTimeoutError('Request timed out'),
  new kafkajs.KafkaJSNumberOfRetriesExceeded(ofKafkajs, { retryCount: 5, retryTime: 1 }),
])('a timeout or a lost connection is not called a bug: %s', (error) => {
  expect(explainError(error)).toMatch(/^a request to Kafka failed \((Request|Connection) .*\); check/);
});

test('an explained error keeps its sentence, and a programming error is still a bug', () => {
  expect(explainError(new EnvironmentError('no leader', { cause: ofKafkajs }))).toBe('no leader');
  expect(isDefect(new TypeError('timeout is not a function'))).toBe(true);
});
