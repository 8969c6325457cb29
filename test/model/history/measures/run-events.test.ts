import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { collectInventory, collectTrials } from '../../../../src/model/history/measures/run-events.ts';
import { event, fold, phase, write } from '../literals.ts';

describe('the inventory', () => {
  const measure = (...entries: Entry[]) => fold(entries, collectInventory());
  const compared = (atMs: number, compared: string, ...differences: string[]) =>
    event(atMs, { kind: 'inventory', compared, differences });

  it('has no differences if nothing changed', () => {
    expect(measure(compared(1, '3 topics'), compared(2, '3 topics'))).toEqual({
      comparisons: 2,
      compared: '3 topics',
      differences: 0,
      found: [],
    });
  });

  it('lists the differences of all comparisons, and what the last one covered', () => {
    expect(
      measure(
        phase(0, 'fault'),
        compared(10.2, '3 topics', 'orders is gone', 'payments has 2 partitions, not 3'),
        write(15, 'a', 0),
        compared(20, '4 topics', 'orders is gone'),
      ),
    ).toEqual({
      comparisons: 2,
      compared: '4 topics',
      differences: 3,
      found: [
        { atMs: 10.2, what: 'orders is gone' },
        { atMs: 10.2, what: 'payments has 2 partitions, not 3' },
        { atMs: 20, what: 'orders is gone' },
      ],
    });
  });

  it('is null if nothing was compared', () => {
    expect(measure(phase(0, 'fault'), write(15, 'a', 0))).toBeNull();
  });
});

describe('trials', () => {
  const measure = (...entries: Entry[]) => fold(entries, collectTrials());
  const tried = (atMs: number, what: string, works: boolean) =>
    event(atMs, { kind: 'trial', what, works, found: 'so' });

  it('counts all trials and those that failed', () => {
    expect(measure(tried(1, 'a.setting', true), write(5, 'a', 0), tried(10.2, 'b.setting', false))).toEqual({
      made: 2,
      failed: 1,
      tried: [
        { atMs: 1, what: 'a.setting', works: true, found: 'so' },
        { atMs: 10.2, what: 'b.setting', works: false, found: 'so' },
      ],
    });
  });

  it('is null if nothing was tried', () => {
    expect(measure(phase(0, 'fault'), write(15, 'a', 0))).toBeNull();
  });
});
