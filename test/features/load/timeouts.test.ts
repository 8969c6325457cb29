import { expect, test } from 'vitest';
import { findRequestTimeouts } from '../../../src/features/load/run/participant.ts';

test.each([
  ['java', {}, 30_000],
  ['java', { 'request.timeout.ms': '15000' }, 15_000],
  ['java', { 'request.timeout.ms': '120000' }, 30_000],
  ['librdkafka', {}, 30_000],
  ['librdkafka', { 'socket.timeout.ms': '12000', 'request.timeout.ms': '5000' }, 12_000],
  [undefined, { 'request.timeout.ms': '8000' }, 8_000],
])('beside %s with %o, the producers of the load wait %i ms', (client, producer, expected) => {
  const workload = { applications: client === undefined ? [] : [{ client }] };
  expect(findRequestTimeouts(workload as never, { producer })).toEqual({
    producer: expected,
    consumer: 30_000,
  });
});
