/**
 * Bootstrap intervals: the runs are drawn again with replacement many times, and the interval holds 95 % of
 * the results. The seed is fixed, so the same runs always give the same interval. It is too narrow for very
 * few runs.
 */
import { sum } from 'd3-array';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { computeMedianInterval } from '../../numbers/median.ts';

export interface Interval {
  value: number;
  /** The ends of the 95 % interval. */
  from: number;
  to: number;
}

/** The values of the runs, by experiment. */
export type Samples = readonly (readonly number[])[];
type Statistic = (samples: Samples) => number;

export const mean = (sample: readonly number[]) => sum(sample) / sample.length;

export const longestMedian: Statistic = (samples) =>
  Math.max(...samples.map((sample) => computeMedianInterval(sample).median));

export const sumOfMeans: Statistic = (samples) => sum(samples, (sample) => mean(sample));

export function computeInterval(samples: Samples, statistic: Statistic, seed: number): Interval {
  return { value: statistic(samples), ...bootstrap((draw) => statistic(draw(samples)), seed) };
}

/** The interval of `statistic(one) - statistic(other)`. */
export function computeDifference(
  one: Samples,
  other: Samples,
  statistic: Statistic,
  seed: number,
): Interval {
  const value = statistic(one) - statistic(other);
  return { value, ...bootstrap((draw) => statistic(draw(one)) - statistic(draw(other)), seed) };
}

/** Draws the runs of each experiment separately. */
function bootstrap(
  statistic: (draw: (samples: Samples) => Samples) => number,
  seed: number,
): Omit<Interval, 'value'> {
  const generator = xoroshiro128plus(seed);
  const draw = (samples: Samples) =>
    samples.map((sample) => sample.map(() => sample[uniformInt(generator, 0, sample.length - 1)]!));
  return percentiles(Float64Array.from({ length: 5_000 }, () => statistic(draw)));
}

function percentiles(values: Float64Array): Omit<Interval, 'value'> {
  const sorted = values.sort();
  const at = (share: number) => sorted[Math.round(share * (sorted.length - 1))]!;
  return { from: at(0.025), to: at(0.975) };
}

const medianDraws = 10_000;

/** The interval of the median of `head` minus the median of `base`. Values may be infinite. */
export function medianDifference(base: readonly number[], head: readonly number[]): Interval {
  const value = subtract(computeMedianInterval(head).median, computeMedianInterval(base).median);
  // All draws would be the same. That is true for most comparisons of a night.
  if (new Set(base).size === 1 && new Set(head).size === 1) return { value, from: value, to: value };
  const [baseMedians, headMedians] = [drawMedians(base, 1), drawMedians(head, 2)];
  return { value, ...percentiles(headMedians.map((median, draw) => subtract(median, baseMedians[draw]!))) };
}

/** `Infinity - Infinity` is 0 here, not NaN. */
function subtract(a: number, b: number): number {
  return a === b ? 0 : a - b;
}

function drawMedians(values: readonly number[], seed: number): Float64Array {
  const sorted = values.toSorted((a, b) => (a === b ? 0 : a - b));
  const { lower, upper } = drawMiddles(values.length, seed);
  // Three times as fast as Float64Array.from with a function: nights have hundreds of comparisons.
  const medians = new Float64Array(medianDraws);
  for (let draw = 0; draw < medianDraws; draw++) {
    medians[draw] = (sorted[lower[draw]!]! + sorted[upper[draw]!]!) / 2;
  }
  return medians;
}

interface Middles {
  lower: Uint16Array;
  upper: Uint16Array;
}

const drawnMiddles = new Map<string, Middles>();

/**
 * The indexes of the two middle values of each draw from n sorted values; both are the same if n is odd. They
 * depend only on n, so all comparisons of a report share them: drawing is the slow part.
 */
function drawMiddles(n: number, seed: number): Middles {
  const key = `${n} ${seed}`;
  const known = drawnMiddles.get(key);
  if (known !== undefined) return known;
  const generator = xoroshiro128plus(seed);
  const middles = { lower: new Uint16Array(medianDraws), upper: new Uint16Array(medianDraws) };
  for (let draw = 0; draw < medianDraws; draw++) {
    const drawn = new Uint16Array(n).map(() => uniformInt(generator, 0, n - 1)).sort();
    middles.lower[draw] = drawn[Math.floor((n - 1) / 2)]!;
    middles.upper[draw] = drawn[Math.floor(n / 2)]!;
  }
  drawnMiddles.set(key, middles);
  return middles;
}
