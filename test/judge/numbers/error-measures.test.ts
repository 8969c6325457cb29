import { protocolErrorsCodesById } from '@platformatic/kafka';
import { expect, test } from 'vitest';
import { includesMeasure, normalizeMeasure } from '../../../src/judge/numbers/error-measures.ts';
import { explainUnknownMeasure, getValue, type Measure } from '../../../src/judge/numbers/measures.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { kafkaErrors } from '../../../src/model/history/errors/kafka-errors.ts';
import { findErrorName } from '../../../src/model/history/errors/spellings.ts';
import { literalRun } from '../literal-results.ts';

const run = literalRun({
  errors: {
    NOT_ENOUGH_REPLICAS: 12,
    REQUEST_TIMED_OUT: 3,
    CLIENT_TIMEOUT: 40,
    CONNECTION_CLOSED: 9,
    NOT_LEADER_OR_FOLLOWER: 5,
    NOT_LEADER_FOR_PARTITION: 2,
  },
});

test.each([
  ['NOT_ENOUGH_REPLICAS', 12],
  ['NotEnoughReplicas', 12],
  ['NotEnoughReplicasException', 12],
  ['org.apache.kafka.common.errors.NotEnoughReplicasException', 12],
  ['NotEnoughReplicasAfterAppend', 0],
  ['TimeoutException', 43],
  ['REQUEST_TIMED_OUT', 3],
  ['NetworkException', 9],
  ['NotLeaderForPartitionException', 7],
  ['NOT_LEADER_OR_FOLLOWER', 7],
  ['ECONNREFUSED', 0],
])('errors.%s counts %i errors', (name, count) => {
  expect(explainUnknownMeasure(`errors.${name}`)).toBeUndefined();
  expect(getValue(run, `errors.${name}`)).toBe(count);
});

test.each([
  ['clients.java.errors.UNKNOWN_SERVER_ERROR', 'clients.java.errors.UNKNOWN_SERVER', true],
  ['clients.java.errors.TimeoutException', 'clients.java.errors.CLIENT_TIMEOUT', true],
  ['clients.java.errors.REQUEST_TIMED_OUT', 'clients.java.errors.CLIENT_TIMEOUT', false],
  ['clients.librdkafka.errors.CLIENT_TIMEOUT', 'clients.librdkafka.errors.MSG_TIMED_OUT', true],
  ['clients.py.errors.NOT_ENOUGH_REPLICAS', 'clients.py.errors.NOT_ENOUGH_REPLICAS_ERROR', true],
  ['clients.py.errors.REQUEST_TIMED_OUT', 'clients.py.errors.TIMEOUT_ERROR', false],
  ['clients.py.errors.com.shop.OutboxFullException', 'clients.py.errors.OUTBOX_FULL', true],
  ['zones.a.errors.NetworkException', 'zones.b.errors.NETWORK_EXCEPTION', false],
  ['load.errors.FETCH_NotLeaderOrFollower', 'load.errors.FETCH_NOT_LEADER_OR_FOLLOWER', true],
  ['load.errors.NotLeaderOrFollower', 'load.errors.FETCH_NOT_LEADER_OR_FOLLOWER', false],
])('whether %s includes the stored %s', (measure, stored, isIncluded) => {
  expect(includesMeasure(measure, stored)).toBe(isIncluded);
  expect(includesMeasure(normalizeMeasure(measure), stored)).toBe(isIncluded);
});

test.each([
  ['errors.NotEnoughReplica', 'there is no error "NotEnoughReplica"; did you mean NOT_ENOUGH_REPLICAS'],
  ['zones.a.errors.ECONREFUSED', 'did you mean ECONNREFUSED'],
  ['load.errors.FETCH_CLIENT_TIMOUT', 'did you mean CLIENT_TIMEOUT'],
  ['errors.FETCH_CLIENT_TIMEOUT', 'there is no error'],
  ['errors.HELD_BACK', 'use produce.notSent'],
  ['errors.QUEUE_FULL', 'an error of another client library'],
  ['errors.RebalanceInProgressException', 'counts only the errors of writes'],
  ['errors.constructor', 'there is no error'],
])('refuses %s', (measure, message) => {
  expect(explainUnknownMeasure(measure)).toContain(message);
});

test('knows every error that the probe can get from Kafka, and confuses none with another', () => {
  const names = [...Object.values(protocolErrorsCodesById), ...kafkaErrors].filter((name) => name !== 'NONE');
  expect(names.map(findErrorName)).toEqual(names);
});

test('a stored expectation fails in any spelling, and is inconclusive with a misspelt error', () => {
  const measures: Measure[] = ['errors.NotEnoughReplicas', 'errors.NOT_ENOUGH_REPLIKAS'];
  const expectations = measures.map((measure) => ({ name: 'none', measure, equals: 0 }));
  expect(judgeExpectations(expectations, run)).toMatchObject([
    { measured: 12, outcome: 'failed' },
    { measured: null, outcome: 'inconclusive' },
  ]);
});
