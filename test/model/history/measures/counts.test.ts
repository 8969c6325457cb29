import { describe, expect, test } from 'vitest';
import { countErrors, countOperations } from '../../../../src/model/history/measures/outcomes.ts';
import { stalls } from '../../../../src/model/history/measures/stalls.ts';
import { consume, failure, fold, ns, operation, stall, write } from '../literals.ts';

describe('outcomes', () => {
  test('counts the outcomes of one kind of operation', () => {
    const history = [
      operation(0, 1),
      failure(0, 1, 'X'),
      failure(0, 1, 'Y', { outcome: 'unknown' }),
      consume(2, 'v', 0),
    ];
    expect(fold(history, countOperations('produce'))).toEqual({ ok: 1, fail: 1, unknown: 1, notSent: 0 });
    expect(fold(history, countOperations('consume'))).toEqual({ ok: 1, fail: 0, unknown: 0, notSent: 0 });
  });
});

describe('errors', () => {
  test('counts all failed and unknown writes by the name of the error', () => {
    const history = [
      operation(0, 1),
      failure(0, 1, 'NOT_ENOUGH_REPLICAS'),
      failure(0, 1, 'NOT_ENOUGH_REPLICAS'),
      failure(0, 1, 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', { outcome: 'unknown' }),
      operation(0, 1, { outcome: 'unknown' }),
      failure(0, 1, 'OFFSET_OUT_OF_RANGE', { kind: 'consume' }),
    ];
    expect(fold(history, countErrors())).toEqual({
      NOT_ENOUGH_REPLICAS: 2,
      NOT_ENOUGH_REPLICAS_AFTER_APPEND: 1,
      UNNAMED: 1,
    });
  });
});

describe('stalls', () => {
  test('lists stalls in order, and joins those that overlap', () => {
    const history = [stall(500, 600), stall(100, 200), stall(150, 300), write(0, 'a', 0)];
    expect(fold(history, stalls())).toEqual([
      { fromMs: 100, toMs: 300 },
      { fromMs: 500, toMs: 600 },
    ]);
  });

  test('returns how much of a span the test machine missed', () => {
    const harness = stalls();
    for (const each of [stall(100, 200), stall(300, 400), stall(900, 950)]) harness.add(each);
    expect(harness.overlapNs(ns(150), ns(350))).toBe(ns(100));
    expect(harness.overlapNs(ns(200), ns(300))).toBe(0);
  });

  test('an event that is noticed right after a stall may have happened before it', () => {
    const harness = stalls();
    for (const each of [stall(100, 200), stall(230, 400), stall(900, 950)]) harness.add(each);
    expect(harness.earliestNs(ns(350))).toBe(ns(100));
    expect(harness.earliestNs(ns(420))).toBe(ns(100));
    expect(harness.earliestNs(ns(500))).toBe(ns(500));
    expect(harness.earliestNs(ns(951))).toBe(ns(900));
  });
});
