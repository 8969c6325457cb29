import * as fc from 'fast-check';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { describe, expect, test } from 'vitest';
import {
  computeDifference,
  computeInterval,
  longestMedian,
  medianDifference,
  sumOfMeans,
} from '../../../../src/judge/analysis/statistics/bootstrap.ts';

const nineSeconds = [8412, 8377, 8590, 8466, 8501, 8399, 8420, 8450];
const fourSeconds = nineSeconds.map((ms, i) => ms - 5_000 + 7 * i);

describe('the difference of two medians', () => {
  test('is HEAD minus BASE, with an interval that matches SciPy', () => {
    const { value, from, to } = medianDifference(nineSeconds, fourSeconds);
    expect(value).toBe(-4960.5);
    // scipy.stats.bootstrap of SciPy 1.17.1, method='percentile', 100,000 resamples; another draw moves the
    // ends by some ms.
    expect(Math.abs(from - -5046.5)).toBeLessThan(10);
    expect(Math.abs(to - -4898)).toBeLessThan(10);
  });

  test('always has the same interval', () => {
    expect(medianDifference(nineSeconds, fourSeconds)).toEqual(medianDifference(nineSeconds, fourSeconds));
  });

  test('has no interval for a single value on each side', () => {
    expect(medianDifference([3], [5])).toEqual({ value: 2, from: 2, to: 2 });
  });

  test('is infinite if one side is infinite, and 0 if both are', () => {
    const never = [Infinity, Infinity, Infinity];
    expect(medianDifference(never, never)).toEqual({ value: 0, from: 0, to: 0 });
    expect(medianDifference([1, 2, 3], never)).toEqual({ value: Infinity, from: Infinity, to: Infinity });
    expect(medianDifference(never, [1, 2, 3])).toEqual({ value: -Infinity, from: -Infinity, to: -Infinity });
    expect(medianDifference([1, 2, 3, 4, 5], [1, 2, 3, 4, Infinity])).toMatchObject({ value: 0 });
  });

  test('has an interval between the extremes of the samples', async () => {
    const sample = fc.array(fc.integer({ min: 0, max: 60_000 }), { minLength: 1, maxLength: 9 });
    await fc.assert(
      fc.property(sample, sample, (base, head) => {
        const { from, to } = medianDifference(base, head);
        expect(from).toBeLessThanOrEqual(to);
        expect(from).toBeGreaterThanOrEqual(Math.min(...head) - Math.max(...base));
        expect(to).toBeLessThanOrEqual(Math.max(...head) - Math.min(...base));
      }),
      { numRuns: 50 },
    );
  });

  test('is inside its interval in about 95 % of all trials', () => {
    const generator = xoroshiro128plus(20_261_125);
    const uniform = () => (uniformInt(generator, 0, 999_999) + 0.5) / 1_000_000;
    // Skewed like outages: a timeout, the wait for the next heartbeat, and delays of a busy machine.
    const outages = (timeoutMs: number) =>
      Array.from({ length: 8 }, () => timeoutMs + 1_000 * uniform() - 300 * Math.log(uniform()));
    const trials = 400;
    let hits = 0;
    for (let trial = 0; trial < trials; trial++) {
      const { from, to } = medianDifference(outages(9_000), outages(4_000));
      if (from <= -5_000 && -5_000 <= to) hits++;
    }
    // 95 %, and three standard errors of 400 trials (1.1 % each) to either side.
    expect(hits / trials).toBeGreaterThan(0.917);
    expect(hits / trials).toBeLessThan(0.983);
  });
});

describe('statistics over several experiments', () => {
  test('are the longest median and the sum of the means', () => {
    expect(longestMedian([[1, 2, 9], [4, 3, 5], [0]])).toBe(4);
    expect(
      sumOfMeans([
        [1, 2, 3],
        [0, 1],
      ]),
    ).toBe(2.5);
  });
});

describe('the interval of a statistic', () => {
  test('is empty if all runs have the same value', () => {
    expect(computeInterval([[0, 0, 0, 0, 0]], sumOfMeans, 7)).toEqual({ value: 0, from: 0, to: 0 });
  });

  test('is the same for the same seed', () => {
    const samples = [
      [0, 1, 0, 1, 0],
      [2, 2, 3, 2, 1],
    ];
    expect(computeInterval(samples, sumOfMeans, 7)).toEqual(computeInterval(samples, sumOfMeans, 7));
  });

  test('matches the binomial distribution for zeros and ones', () => {
    // Quantiles of Binomial(50, 0.4) / 50 at 2.5 % and 97.5 %: 13 and 27 (R: qbinom(c(.025, .975), 50, .4)).
    const sample = Array.from({ length: 50 }, (_, i) => (i < 20 ? 1 : 0));
    expect(computeInterval([sample], sumOfMeans, 7)).toEqual({ value: 0.4, from: 0.26, to: 0.54 });
  });

  test('of a difference draws both samples', () => {
    const [low, high] = [[[5, 6, 7, 8, 9]], [[15, 16, 17, 18, 19]]];
    const { value, from, to } = computeDifference(low, high, longestMedian, 7);
    expect(value).toBe(-10);
    expect([from, to]).toEqual([-13, -7]);
  });

  test('draws the runs of each experiment separately', () => {
    // Drawn together, means between 0 and 20 would come out.
    const samples = [
      [0, 0, 0, 0, 0],
      [10, 10, 10, 10, 10],
    ];
    expect(computeInterval(samples, sumOfMeans, 7)).toEqual({ value: 10, from: 10, to: 10 });
  });
});
