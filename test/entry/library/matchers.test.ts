import { describe, expect, test } from 'vitest';
import { describeAvailability, describeLosses } from '../../../src/entry/library/matchers.ts';
import type { WatchResult } from '../../../src/entry/library/watch.ts';

const steady: WatchResult = {
  name: 'checkout',
  ok: 100,
  failed: 0,
  slowestMs: 9,
  errors: {},
  windows: [],
  longestMs: 0,
  unavailableMs: 0,
  thresholdMs: 500,
  longestMaskedMs: 0,
};

/** One outage between these bounds. */
const outage = (atLeastMs: number, atMostMs: number, ongoing = false): WatchResult => ({
  ...steady,
  failed: 9,
  errors: { 'no leader': 9 },
  longestMs: atMostMs,
  unavailableMs: atMostMs,
  windows: [{ fromMs: 0, toMs: ongoing ? null : atMostMs, atLeastMs, atMostMs, ongoing }],
});

describe('availability', () => {
  test.each<[string, WatchResult, boolean, string]>([
    ['no outage', steady, true, 'checkout was always available, which is within the limit of 5.0 s'],
    [
      'a shorter outage',
      outage(3_800, 4_000),
      true,
      'checkout was unavailable for 4.0 s, which is within the limit of 5.0 s',
    ],
    [
      'a longer outage',
      outage(5_800, 6_000),
      false,
      'unavailable for 6.0 s, longer than 5.0 s: no leader (9 times)',
    ],
    ['an outage without an end', outage(900, 1_000, true), false, 'still unavailable'],
    [
      'no success at all',
      { ...outage(900, 1_000, true), ok: 0 },
      false,
      'never succeeded: no leader (9 times)',
    ],
  ])('%s', (_, result, pass, message) => {
    const verdict = describeAvailability(result, 5_000);
    expect(verdict.pass).toBe(pass);
    expect(verdict.message()).toContain(message);
  });

  // With `not`, a verdict that is no pass would let the test pass.
  test.each<[string, WatchResult, string]>([
    [
      'bounds around the limit',
      outage(4_900, 5_100),
      'inconclusive: checkout was unavailable for between 4.9 s and 5.1 s',
    ],
    [
      'a stall that may hide an outage',
      { ...steady, longestMaskedMs: 7_000 },
      'the test machine stalled for 7.0 s',
    ],
  ])('%s are an error', (_, result, message) => {
    expect(() => describeAvailability(result, 5_000)).toThrow(message);
  });
});

describe('losses', () => {
  const records = [
    { key: 'order-1', value: '{"total":5}' },
    { key: '', value: '{"id":17,"total":5}' },
  ];

  test('finds ids as keys, in values, and as whole strings', () => {
    expect(describeLosses(['order-1', '17'], records).pass).toBe(true);
    expect(describeLosses(['a', 'b'], ['b', 'a']).pass).toBe(true);
  });

  test('finds a long id in a binary value, where a letter stands before it', () => {
    const id = '550e8400-e29b-41d4-a716-446655440000';
    expect(describeLosses([id], [{ key: '', value: `H${id}\u0002` }]).pass).toBe(true);
  });

  test('names a lost id; order 7 is not order 17', () => {
    const verdict = describeLosses(['17', '7'], records);
    expect(verdict.pass).toBe(false);
    expect(verdict.message()).toBe('1 of 2 acknowledged items were lost, for example 7');
  });

  test('does not take an item, a price or a customer for a lost numeric id', () => {
    const order = (id: number) => ({ key: '2', value: JSON.stringify({ id, items: [{ id: 2 }] }) });
    expect(describeLosses(['1', '2', '3'], [1, 2, 3].map(order)).pass).toBe(true);
    expect(describeLosses(['1', '2'], [{ key: '', value: '1,2.50' }]).pass).toBe(false);
    expect(describeLosses(['1', '2', '3'], [1, 3].map(order)).message()).toMatch(/^1 of 3 .* 2$/);
  });

  test('a response that is always the same proves nothing', () => {
    expect(() => describeLosses(['ok', 'ok', 'ok'], [{ key: '', value: 'ok' }])).toThrow('cannot be checked');
  });

  test.each([[Promise.resolve([])], [[{ id: 'a' }]], [[7]]])('names what it needs instead of %o', (found) => {
    expect(() => describeLosses(['a'], found as never)).toThrow('a list of ids as strings');
  });

  test('nothing acknowledged proves nothing, also with "not"', () => {
    expect(() => describeLosses([], records)).toThrow('data loss cannot be checked');
  });
});

test.each(['5s', Number.NaN, undefined])('%s is no limit for an outage', (limit) => {
  expect(() => describeAvailability(steady, limit as never)).toThrow('must be a number of milliseconds');
});
