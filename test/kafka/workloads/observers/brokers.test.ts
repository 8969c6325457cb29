import { expect, test } from 'vitest';
import { mergeBrokers } from '../../../../src/kafka/workloads/observers/brokers.ts';

const list = (...ids: number[]) => ids.map((id) => ({ id, server: `b${id}` }));

test('a broker with an old list does not bring back one that has left', () => {
  const report = mergeBrokers(list(1, 2, 3));
  expect(report('b1', list(1, 2))).toEqual([{ what: 'left', broker: 3 }]);
  expect(report('b3', list(1, 2, 3))).toEqual([]);
  expect(report('b2', list(1, 2))).toEqual([]);
  expect(report('b2', list(1, 2, 3))).toEqual([{ what: 'joined', broker: 3 }]);
  expect(report('b1', list(1, 2))).toEqual([]);
});

test('a restarted broker that does not list itself yet has not left again', () => {
  const report = mergeBrokers(list(1, 2, 3));
  expect(report('b1', list(1, 3))).toEqual([{ what: 'left', broker: 2 }]);
  expect(report('b1', list(1, 2, 3))).toEqual([{ what: 'joined', broker: 2 }]);
  expect(report('b2', list(1, 3))).toEqual([]);
  expect(report('b2', list(1, 2, 3))).toEqual([]);
  expect(report('b3', list(1, 3))).toEqual([{ what: 'left', broker: 2 }]);
});

test('follows brokers that join, and that come back at another address', () => {
  const report = mergeBrokers(list(1, 2));
  expect(report('b1', list(1, 4))).toEqual([
    { what: 'left', broker: 2 },
    { what: 'joined', broker: 4 },
  ]);
  expect(report('b4', [...list(1, 4), { id: 2, server: 'other' }])).toEqual([
    { what: 'joined', broker: 2 },
    { what: 'moved', broker: 2 },
  ]);
});

test('a load balancer that reaches a broker with an old list does not bring back one that has left', () => {
  const report = mergeBrokers(list(1, 2, 3));
  expect(report('b1', list(1, 2))).toEqual([{ what: 'left', broker: 3 }]);
  expect(report('bootstrap', list(1, 2))).toEqual([]);
  expect(report('bootstrap', list(1, 2, 3))).toEqual([]);
});
