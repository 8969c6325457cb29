import { describe, expect, test } from 'vitest';
import type { Entry } from '../../../../src/model/history/entry.ts';
import { measureAvailability } from '../../../../src/model/history/measures/availability.ts';
import { failure, fold, inTime, operation, phase, stall, steady } from '../literals.ts';

const measure = (entries: Entry[], partitions?: number[]) =>
  fold(entries, measureAvailability({ kind: 'produce', intervalMs: 20, ...(partitions && { partitions }) }));

const windowsOf = (entries: Entry[]) => measure(entries).partitions[0]!.windows;

describe('availability', () => {
  test('finds no window in a steady history, and counts its operations', () => {
    const result = measure([...steady(0, 1000), phase(1100, 'final-read')]);
    expect(result).toEqual({
      thresholdMs: 250,
      partitions: [{ partition: 0, windows: [], longestMs: 0, unavailableMs: 0 }],
      longestMs: 0,
      unavailableMs: 0,
      longestMaskedMs: 0,
      totalMaskedMs: 0,
      ok: 50,
      fail: 0,
      unknown: 0,
      notSent: 0,
    });
  });

  test('begins an outage only after the time in which the client was idle', () => {
    const idle = Array.from({ length: 100 }, (_, i) => failure(1000 + 20 * i, 1000 + 20 * i, 'IDLE'));
    const resumed = measure(inTime(steady(0, 1000), idle, steady(3000, 4000)));
    expect(resumed).toMatchObject({ longestMs: 0, fail: 0, notSent: 100 });
    expect(windowsOf(inTime(steady(0, 1000), idle, steady(5000, 6000)))).toMatchObject([
      { fromMs: 2980, toMs: 5002 },
    ]);
  });

  test('uses a threshold of five intervals if they are longer than 250 ms', () => {
    const slow = measureAvailability({ kind: 'produce', intervalMs: 100 });
    const gapOf450 = [...steady(0, 500, 100), ...steady(852, 2000, 100)];
    expect(fold(gapOf450, slow)).toMatchObject({ thresholdMs: 500, longestMs: 0 });
  });

  test('the upper bound reaches from the last success before the outage to the first success after it', () => {
    const windows = windowsOf(inTime(steady(0, 1000), steady(3000, 4000), phase(4100, 'final-read')));
    expect(windows).toEqual([{ fromMs: 982, toMs: 3002, atLeastMs: 0, atMostMs: 2020, ongoing: false }]);
  });

  test('the lower bound reaches from the end of the first failure to the start of the last one', () => {
    const failures = [
      failure(1000, 1010, 'NOT_LEADER_OR_FOLLOWER'),
      failure(1020, 1030, 'ECONNREFUSED'),
      failure(2980, 2990, 'ECONNREFUSED'),
    ];
    const windows = windowsOf(inTime(steady(0, 1000), failures, steady(3000, 4000)));
    expect(windows).toMatchObject([{ atLeastMs: 2980 - 1010, atMostMs: 3002 - 982 }]);
  });

  test('an unanswered operation proves that the outage had begun by the threshold after its start', () => {
    const unanswered = [1000, 1020, 2600].map((at) =>
      failure(at, at + 30_000, 'REQUEST_TIMED_OUT', { outcome: 'unknown' }),
    );
    const windows = windowsOf(inTime(steady(0, 1000), steady(3000, 34_000), unanswered));
    expect(windows).toMatchObject([{ atLeastMs: 2600 - 1250, atMostMs: 2020 }]);
  });

  test('uses late answers at the end of the outage as evidence', () => {
    const late = [1000, 1020, 2740, 2760, 2980].map((at) => operation(at, 3002));
    const windows = windowsOf(inTime(steady(0, 1000), late, steady(3000, 4000)));
    expect(windows).toMatchObject([{ toMs: 3002, atLeastMs: 2752 - 1250, atMostMs: 2020 }]);
  });

  test('ignores an operation that was sent before the last success', () => {
    const before = failure(500, 1500, 'REQUEST_TIMED_OUT', { outcome: 'unknown' });
    const windows = windowsOf(inTime(steady(0, 1000), before, steady(3000, 4000)));
    expect(windows).toMatchObject([{ atLeastMs: 0 }]);
  });

  test('a late answer proves that the outage lasted until shortly before it', () => {
    const late = operation(1000, 3002);
    const windows = windowsOf(inTime(steady(0, 1000), late, steady(3000, 4000)));
    expect(windows).toMatchObject([{ toMs: 3002, atLeastMs: 2752 - 1250 }]);
  });

  test('ignores operations that were not sent', () => {
    const unsent = [1500, 2900].map((at) => failure(at, at, 'UNSENT'));
    const result = measure(inTime(steady(0, 1000), unsent, steady(3000, 4000)));
    expect(result.partitions[0]!.windows).toMatchObject([{ atLeastMs: 0, atMostMs: 2020 }]);
    expect(result).toMatchObject({ fail: 0, notSent: 2 });
  });

  test('marks an outage that is not over at the end as ongoing', () => {
    const failures = Array.from({ length: 100 }, (_, i) =>
      failure(1000 + 20 * i, 1001 + 20 * i, 'ECONNREFUSED'),
    );
    const result = measure(inTime(steady(0, 1000), failures, phase(8000, 'final-read')));
    expect(result.partitions[0]!.windows).toEqual([
      { fromMs: 982, toMs: null, atLeastMs: 2980 - 1001, atMostMs: 2981 - 982, ongoing: true },
    ]);
    expect(result.longestMs).toBe(1999);
  });

  test('does not report the end of the probe as an outage', () => {
    const stopped = inTime(steady(0, 1000), phase(1000, 'recovery'), phase(60_000, 'final-read'));
    expect(measure(stopped).longestMs).toBe(0);
  });

  test('does not report an old operation that times out at the end as an outage', () => {
    const old = failure(400, 30_400, 'REQUEST_TIMED_OUT', { outcome: 'unknown' });
    expect(measure(inTime(steady(0, 1000), old, phase(31_000, 'final-read'))).longestMs).toBe(0);
  });

  test('finds an outage that begins with the last operations, which have no answer', () => {
    const pending = [1000, 1020].map((at) => failure(at, 6000, 'UNANSWERED', { outcome: 'unknown' }));
    const windows = windowsOf(inTime(steady(0, 1000), pending, phase(6001, 'final-read')));
    expect(windows).toMatchObject([{ fromMs: 982, toMs: null, atMostMs: 5018, ongoing: true }]);
  });

  test('finds a silent partition in an incomplete history', () => {
    const brokenOff = inTime(steady(0, 1000), steady(0, 5000, 20, { partition: 1 }));
    const { partitions } = measure(brokenOff);
    expect(partitions[0]).toMatchObject({ windows: [{ fromMs: 982, ongoing: true }], longestMs: 4000 });
    expect(partitions[1]).toMatchObject({ windows: [] });
  });

  test('counts the time before the first success as an outage', () => {
    const late = inTime(failure(0, 5, 'LEADER_NOT_AVAILABLE'), steady(700, 1000));
    expect(windowsOf(late)).toMatchObject([{ fromMs: 0, toMs: 702, atMostMs: 702 }]);
  });

  test('counts the time before the first success from the first scheduled operation, even if that ends later', () => {
    const timedOut = failure(0, 900, 'REQUEST_TIMED_OUT', { outcome: 'unknown' });
    expect(windowsOf(inTime(steady(700, 1000), timedOut))).toMatchObject([{ fromMs: 0, toMs: 702 }]);
  });

  test('a partition that never answers is unavailable all the time', () => {
    const failures = [failure(0, 5, 'ECONNREFUSED'), failure(2000, 2005, 'ECONNREFUSED')];
    expect(windowsOf(inTime(failures, phase(9000, 'final-read')))).toEqual([
      { fromMs: 0, toMs: null, atLeastMs: 1995, atMostMs: 2005, ongoing: true },
    ]);
  });

  test('a partition without operations is unknown, and so is the total', () => {
    const result = measure(steady(0, 1000), [0, 1]);
    expect(result.partitions[1]).toEqual({ partition: 1, windows: [], longestMs: null, unavailableMs: null });
    expect(result).toMatchObject({ longestMs: null, unavailableMs: null });
    expect(measure([])).toMatchObject({ partitions: [], longestMs: null, unavailableMs: null });
  });

  test('counts time in which several partitions were unavailable once', () => {
    const result = measure(
      inTime(
        [...steady(0, 1000), ...steady(2000, 5000)],
        [...steady(0, 1500, 20, { partition: 1 }), ...steady(3000, 5000, 20, { partition: 1 })],
      ),
    );
    expect(result.partitions.map((each) => each.unavailableMs)).toEqual([1020, 1520]);
    expect(result).toMatchObject({ longestMs: 1520, unavailableMs: 3002 - 982 });
  });

  test('rounds the upper bound up and the lower bound down, to microseconds', () => {
    const uneven = [operation(0, 1.0001), operation(999, 1000.9999)];
    expect(windowsOf(uneven)).toMatchObject([{ fromMs: 1, toMs: 1001, atMostMs: 1000 }]);
  });

  describe('if the test machine stalled', () => {
    test('finds no window in a gap that the stall explains', () => {
      const stalled = inTime(steady(0, 1000), stall(1000, 3000), steady(3000, 4000));
      expect(measure(stalled)).toMatchObject({ longestMs: 0, longestMaskedMs: 2020 });
    });

    test('finds a window if a request was refused during the stall', () => {
      const refused = failure(1500, 1505, 'NOT_ENOUGH_REPLICAS');
      const stalled = inTime(steady(0, 1000), stall(1000, 3000), refused, steady(3000, 4000));
      expect(measure(stalled)).toMatchObject({ longestMs: 2020, longestMaskedMs: 0 });
      expect(windowsOf(stalled)).toMatchObject([{ atLeastMs: 0, atMostMs: 2020 }]);
    });

    test('finds a window that is longer than the stall and the threshold together', () => {
      const stalled = inTime(steady(0, 1000), stall(1000, 2000), steady(3000, 4000));
      expect(windowsOf(stalled)).toMatchObject([{ fromMs: 982, atMostMs: 2020 }]);
    });

    test('subtracts the stall from the lower bound', () => {
      const failures = [failure(1000, 1010, 'ECONNREFUSED'), failure(2980, 2990, 'ECONNREFUSED')];
      const stalled = inTime(steady(0, 1000), failures, stall(1500, 2000), steady(3000, 4000));
      expect(windowsOf(stalled)).toMatchObject([{ atLeastMs: 2980 - 1010 - 500, atMostMs: 2020 }]);
    });

    test('ignores an operation that was late because of the stall', () => {
      const seenLate = operation(1000, 1400);
      const stalled = [...steady(0, 1000), stall(1010, 1400), seenLate, ...steady(3000, 4000)];
      expect(windowsOf(stalled)).toMatchObject([{ atLeastMs: 0 }]);
    });

    test('the window begins when the last success may have arrived, before the stall ended', () => {
      const seenLate = operation(980, 1500);
      const stalled = [...steady(0, 980), stall(990, 1499), seenLate, ...steady(3000, 4000)];
      expect(windowsOf(stalled)).toMatchObject([{ fromMs: 990, toMs: 3002 }]);
    });
  });
});

describe('a quota', () => {
  const throttled = (fromMs: number, toMs: number) =>
    steady(fromMs, toMs, 20, { outcome: 'fail', error: { name: 'THROTTLED' } });

  test('causes no outage, and its gap is reported by itself', () => {
    const result = measure(inTime(steady(0, 1000), throttled(1000, 5000), steady(5000, 6000)));
    expect(result).toMatchObject({ longestMs: 0, longestThrottledMs: 4020, totalThrottledMs: 4020, fail: 0 });
  });

  test('does not hide the outage that follows, and its gap lasts until the next success', () => {
    const refused = [failure(3000, 3010, 'ECONNREFUSED'), failure(4980, 4990, 'ECONNREFUSED')];
    const result = measure(inTime(steady(0, 1000), throttled(1000, 3000), refused, steady(5000, 6000)));
    expect(result).toMatchObject({ longestMs: 2020, longestThrottledMs: 4020 });
  });

  test('that lasts until the end leaves no ongoing outage', () => {
    const result = measure(inTime(steady(0, 1000), throttled(1000, 3000), phase(3100, 'final-read')));
    expect(result).toMatchObject({ longestMs: 0, longestThrottledMs: 2000 });
  });
});

describe('attempts that were over the budget', () => {
  const around = (...attempts: Entry[]) =>
    windowsOf(inTime(steady(0, 1000), attempts, steady(5000, 6000)))[0];
  const skipped = (atMs: number) => failure(atMs, atMs, 'OVER_BUDGET');
  const refused = (atMs: number) => failure(atMs, atMs, 'ECONNREFUSED');

  test('prove no outage', () => {
    expect(around(skipped(1000), skipped(4900))).toMatchObject({ atLeastMs: 0, overBudgetMs: 4002 });
  });

  test('widen the bounds after the last evidence', () => {
    const window = around(refused(1000), refused(3000), skipped(3100), skipped(4900));
    expect(window).toMatchObject({ atLeastMs: 2000, atMostMs: 4020, overBudgetMs: 5002 - 3250 });
  });

  test('cost no precision between two failures', () => {
    expect(around(refused(1000), skipped(3000), refused(4980))).not.toHaveProperty('overBudgetMs');
  });
});
