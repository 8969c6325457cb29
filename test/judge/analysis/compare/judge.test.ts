import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defaultThreshold } from '../../../../src/judge/analysis/compare/compare.ts';
import {
  type Comparison,
  compareValues,
  type JudgedComparison,
  judgeAll,
  runsNeeded,
} from '../../../../src/judge/analysis/compare/judge.ts';
import type { ComparedMeasure, MeasuredValue } from '../../../../src/judge/analysis/compare/measures.ts';
import { fourSeconds, nineSeconds } from './literal-runs.ts';

const outage: ComparedMeasure = { measure: 'produce.longestMs', label: 'writes unavailable', unit: 'ms' };
const shrinks: ComparedMeasure = { measure: 'replication.isrShrinks', label: 'ISR shrinks', unit: 'times' };
const outcome: ComparedMeasure = { measure: 'outcome', label: 'failed runs', unit: 'times' };

const asValues = (numbers: readonly number[]): MeasuredValue[] =>
  numbers.map((value) => ({ value, ongoing: value === Infinity }));
const open = (numbers: readonly number[]): MeasuredValue[] =>
  numbers.map((value) => ({ value, ongoing: true }));

const compared = (
  base: readonly number[],
  head: readonly number[],
  measure = outage,
  threshold = defaultThreshold,
): Comparison => compareValues(measure, asValues(base), asValues(head), threshold);

/** The verdict without other comparisons. */
const judge = (comparison: Comparison): JudgedComparison => judgeAll([comparison]).comparisons[0]!;
const verdict = (...of: Parameters<typeof compared>) => judge(compared(...of)).verdict;
const doubt = (...of: Parameters<typeof compared>) => judge(compared(...of)).doubt;

const eight = (value: number) => Array.from({ length: 8 }, () => value);

describe('HEAD is', () => {
  test('better or worse if the difference is significant and relevant', () => {
    expect(verdict(nineSeconds, fourSeconds)).toBe('better');
    expect(verdict(fourSeconds, nineSeconds)).toBe('worse');
    expect(judge(compared(nineSeconds, fourSeconds))).toMatchObject({
      adjustedP: expect.closeTo(0.0001554001554, 12),
      difference: { value: -4960.5 },
    });
  });

  test('not different if the whole interval is within the margin', () => {
    const alike = nineSeconds.map((ms, i) => ms + (i % 2 === 0 ? 30 : -30));
    expect(verdict(nineSeconds, alike)).toBe('no difference');
    // Significant but too small to matter.
    const slower = nineSeconds.map((ms) => ms + 240);
    expect(judge(compared(nineSeconds, slower)).adjustedP).toBeLessThan(0.05);
    expect(verdict(nineSeconds, slower)).toBe('no difference');
  });

  test('inconclusive if the difference may be chance', () => {
    const scattered = [1_000, 9_000, 2_000, 14_000, 5_000, 30_000, 3_000, 12_000];
    expect(doubt(scattered, [12_000, 1_500, 9_500, 28_000, 4_000, 15_000, 6_000, 2_500])).toBe(
      'may be chance',
    );
  });

  test('inconclusive if the difference is significant but may be too small', () => {
    const tight = eight(2_000).map((ms, i) => ms + i);
    const later = tight.map((ms, i) => ms + 100 + (i % 4) * 60);
    expect(judge(compared(tight, later))).toMatchObject({
      verdict: 'inconclusive',
      doubt: 'may be too small',
    });
  });

  test('inconclusive with too few runs, and the result says how many are needed', () => {
    expect(judgeAll([compared([8_000], [60_000])])).toMatchObject({
      comparisons: [{ verdict: 'inconclusive', doubt: 'too few runs', adjustedP: null }],
      tests: 0,
      possibleTests: 1,
      neededRuns: 4,
    });
    expect(doubt([8_000, 8_100, 8_200], [60_000, 61_000, 62_000])).toBe('too few runs');
    expect(verdict([8_000, 8_100, 8_200, 8_300], [60_000, 61_000, 62_000, 63_000])).toBe('worse');
  });

  test('not different if both sides have the same values in any order', () => {
    expect(judge(compared([8_000], [8_000]))).toMatchObject({ verdict: 'no difference', isSame: true });
    expect(verdict(nineSeconds, nineSeconds.toReversed())).toBe('no difference');
    expect(verdict([Infinity, 3], [3, Infinity])).toBe('no difference');
  });

  test('not called equal with fewer than five runs on each side', () => {
    expect(doubt([8_000, 8_010, 8_020, 8_030], [8_001, 8_011, 8_021, 8_031])).toBe('may be chance');
    expect(verdict([8_000, 8_010, 8_020, 8_030, 8_040], [8_001, 8_011, 8_021, 8_031, 8_041])).toBe(
      'no difference',
    );
  });
});

describe('the margin', () => {
  test('is a percentage of the median in BASE, with a minimum in ms', () => {
    expect(compared(eight(10_000), eight(9_000)).margin).toBe(1_000);
    expect(compared(eight(100), eight(9_000)).margin).toBe(250);
    expect(compared(eight(10_000), eight(9_000), outage, { percent: 25, ms: 100 }).margin).toBe(2_500);
    expect(compared(eight(0), eight(1), outage, { percent: 0, ms: 100 }).margin).toBe(100);
  });

  test('is at least 1 for counts', () => {
    expect(compared(eight(3), eight(4), shrinks).margin).toBe(1);
    expect(compared(eight(40), eight(44), shrinks).margin).toBe(4);
    expect(verdict(eight(3), eight(4), shrinks)).toBe('worse');
    expect(verdict(eight(40), eight(43), shrinks)).toBe('no difference');
  });

  test('is finite for an infinite median', () => {
    expect(compared(eight(Infinity), eight(1)).margin).toBe(250);
  });
});

describe('a recovery that never happened', () => {
  test('is worse than any duration', () => {
    expect(verdict(nineSeconds, eight(Infinity))).toBe('worse');
    expect(verdict(eight(Infinity), nineSeconds)).toBe('better');
    expect(verdict(nineSeconds, nineSeconds.with(3, Infinity))).not.toBe('worse');
  });

  test('is inconclusive if it happened in one run only', () => {
    expect(doubt(eight(Infinity), eight(Infinity).with(0, 9_000))).toBe('ongoing');
  });
});

describe('an ongoing outage', () => {
  const of = (base: MeasuredValue[], head: MeasuredValue[]) =>
    judge(compareValues(outage, base, head, defaultThreshold));

  test('can make HEAD worse, but a shorter one cannot make it better', () => {
    expect(of(asValues(fourSeconds), open(nineSeconds)).verdict).toBe('worse');
    expect(of(open(fourSeconds), asValues(nineSeconds))).toMatchObject({
      verdict: 'inconclusive',
      doubt: 'ongoing',
    });
    expect(of(asValues(nineSeconds), open(fourSeconds))).toMatchObject({
      verdict: 'inconclusive',
      doubt: 'ongoing',
    });
    expect(of(open(nineSeconds), asValues(fourSeconds)).verdict).toBe('better');
  });

  test('is inconclusive even if it ended in half of the runs', () => {
    const half = [...asValues(fourSeconds.slice(0, 4)), ...open(fourSeconds.slice(4))];
    expect(of(asValues(nineSeconds), half)).toMatchObject({ verdict: 'inconclusive', doubt: 'ongoing' });
    expect(of(half, asValues(nineSeconds))).toMatchObject({ verdict: 'inconclusive', doubt: 'ongoing' });
  });

  test('never equals another outage', () => {
    const alike = nineSeconds.map((ms) => ms + 10);
    expect(of(asValues(nineSeconds), open(alike)).doubt).toBe('ongoing');
  });

  test('may be hidden by a stall of the test machine', () => {
    const seen = asValues(Array(8).fill(0));
    const hidden = seen.map((each) => ({ ...each, max: 60_000 }));
    expect(of(asValues(fourSeconds), seen).verdict).toBe('better');
    expect(of(asValues(fourSeconds), hidden)).toMatchObject({
      verdict: 'inconclusive',
      doubt: 'machine stalled',
    });
    // Then even equal values are inconclusive.
    expect(of(seen, hidden)).toMatchObject({ verdict: 'inconclusive', doubt: 'machine stalled' });
    const alike = asValues(nineSeconds).map((each) => ({ ...each, max: 20_000 }));
    expect(of(asValues(nineSeconds.map((ms) => ms + 10)), alike).doubt).toBe('machine stalled');
    // The true difference may be nearly 0.
    const nearly = asValues(fourSeconds).map((each) => ({ ...each, max: 8_300 }));
    expect(of(asValues(nineSeconds), nearly)).toMatchObject({
      verdict: 'inconclusive',
      doubt: 'machine stalled',
    });
    // A short stall hides nothing relevant.
    const little = seen.map((each) => ({ ...each, max: 400 }));
    expect(of(asValues(fourSeconds), little).verdict).toBe('better');
  });

  test('does not matter if it is longer than the median', () => {
    const once = asValues(fourSeconds).with(2, { value: 60_000, ongoing: true });
    expect(of(asValues(nineSeconds), once)).toMatchObject({ verdict: 'better', head: { ongoing: false } });
  });
});

test('outcomes are worse if more runs fail than by chance, and equal only if the numbers of failures are', () => {
  const failing = (runs: number) => eight(0).fill(1, 0, runs);
  expect(verdict(failing(0), failing(7), outcome)).toBe('worse');
  expect(verdict(failing(7), failing(0), outcome)).toBe('better');
  const twenty = (failed: number) => Array.from({ length: 20 }, (_, i) => (i < failed ? 1 : 0));
  expect(verdict(twenty(0), twenty(9), outcome)).toBe('worse');
  expect(doubt(failing(0), failing(1), outcome)).toBe('may be chance');
  expect(verdict(failing(2), failing(2), outcome)).toBe('no difference');
});

describe('several comparisons', () => {
  test('are corrected for each other, except those that cannot be significant', () => {
    const same = compared(eight(3), eight(3), shrinks);
    const single = compared([1], [2]);
    const shifted = compared(nineSeconds, fourSeconds);
    const { comparisons, tests, possibleTests } = judgeAll([shifted, same, single, shifted, same]);
    expect({ tests, possibleTests }).toEqual({ tests: 2, possibleTests: 3 });
    expect(comparisons.map(({ adjustedP }) => adjustedP && adjustedP / shifted.p)).toEqual([
      2,
      null,
      null,
      2,
      null,
    ]);
  });

  test('need more runs than a single one', () => {
    // 2 in 70 is below 0.05, 2 in 252 below a tenth of that, and 2 in 48,620 below a thousandth.
    expect([1, 2, 6, 7, 10, 321, 322, 1_000].map(runsNeeded)).toEqual([4, 5, 5, 6, 6, 8, 9, 9]);
    expect(runsNeeded(0)).toBe(4);
  });

  test('report too few runs if none of them can be significant', () => {
    const five = compared(
      [1, 2, 3, 4, 5].map((i) => i * 1_000),
      [6, 7, 8, 9, 10].map((i) => i * 1_000),
    );
    expect(judgeAll([five]).comparisons[0]!.verdict).toBe('worse');
    const ten = judgeAll(Array.from({ length: 10 }, () => five));
    expect(ten.comparisons[0]).toMatchObject({ verdict: 'inconclusive', doubt: 'too few runs' });
    expect(ten.neededRuns).toBe(6);
  });
});

describe('for any values', () => {
  const sample = fc.array(fc.oneof(fc.integer({ min: 0, max: 20_000 }), fc.constant(Infinity)), {
    minLength: 1,
    maxLength: 9,
  });
  const mirrored = {
    worse: 'better',
    better: 'worse',
    inconclusive: 'inconclusive',
    'no difference': 'no difference',
  };

  test('swapping the sides reverses the verdict', async () => {
    await fc.assert(
      fc.property(sample, sample, (base, head) => {
        // A percentage would refer to another median after the swap.
        const absolute = { percent: 0, ms: 250 };
        const there = judge(compared(base, head, outage, absolute));
        const back = judge(compared(head, base, outage, absolute));
        expect(back.difference.value + 0).toBe(-there.difference.value + 0);
        expect(back.p).toBeCloseTo(there.p, 12);
        const isCertain = [there, back].some(({ verdict }) => verdict === 'worse' || verdict === 'better');
        if (isCertain) expect(back.verdict).toBe(mirrored[there.verdict]);
      }),
      { numRuns: 60 },
    );
  });

  test('a sample does not differ from itself', async () => {
    await fc.assert(
      fc.property(sample, (values) => {
        expect(verdict(values, values)).toBe('no difference');
      }),
      { numRuns: 30 },
    );
  });
});
