import { sum } from 'd3-array';

/** Limit of the exact test, which needs time and memory for each pair of values. A suite has far fewer. */
const maxExactPairs = 2_500;

/**
 * The two-sided Mann-Whitney U test. It uses only the order of the values: they may have any distribution,
 * and `Infinity` stands for an event that never happened.
 *
 * `u` is the number of pairs in which the value of `one` is greater than that of `other`; equal values count
 * half. Up to 2,500 pairs p is exact, with ties as well. Beyond that it is the normal approximation,
 * corrected for ties and continuity.
 * @throws RangeError if a sample is empty
 */
export function mannWhitney(one: readonly number[], other: readonly number[]): { u: number; p: number } {
  if (one.length === 0 || other.length === 0) {
    throw new RangeError('the Mann-Whitney test needs at least one value in each of the two samples');
  }
  const ranks = doubledRanks([...one, ...other]);
  const rankSum = sum(ranks.slice(0, one.length));
  const u = (rankSum - one.length * (one.length + 1)) / 2;
  const isExact = one.length * other.length <= maxExactPairs;
  return { u, p: isExact ? exactP(ranks, one.length) : approximateP(u, one.length, ranks) };
}

/**
 * The two-sided sign test: whether differences tend to one side. It uses only their signs; zeros do not
 * count.
 */
export function signTest(differences: readonly number[]): number {
  const greater = differences.filter((each) => each > 0).length;
  const smaller = differences.filter((each) => each < 0).length;
  const n = greater + smaller;
  let probability = 0.5 ** n;
  let tail = 0;
  for (let k = 0; k <= Math.min(greater, smaller); k++) {
    tail += probability;
    probability *= (n - k) / (k + 1);
  }
  return Math.min(1, 2 * tail);
}

/**
 * The smallest p that samples of these sizes can reach: without ties, and all values of one greater than all
 * of the other.
 */
export function smallestP(one: number, other: number): number {
  let combinations = 1;
  const smaller = Math.min(one, other);
  for (let i = 1; i <= smaller; i++) combinations *= (one + other - smaller + i) / i;
  return Math.min(1, 2 / combinations);
}

/**
 * Corrects the p values of several tests with Holm's step-down method, in the same order. With the corrected
 * values, the level is the probability of any false alarm among all tests.
 */
export function holm(ps: readonly number[]): number[] {
  const ascending = ps.map((p, index) => ({ p, index })).sort((a, b) => a.p - b.p);
  const adjusted = new Array<number>(ps.length);
  let least = 0;
  for (const [rank, { p, index }] of ascending.entries()) {
    least = Math.max(least, Math.min(1, p * (ps.length - rank)));
    adjusted[index] = least;
  }
  return adjusted;
}

/** Twice the rank of each value, so that the shared ranks of ties are whole numbers. */
function doubledRanks(values: readonly number[]): number[] {
  const sorted = values.toSorted((a, b) => (a === b ? 0 : a - b));
  return values.map((value) => sorted.indexOf(value) + sorted.lastIndexOf(value) + 2);
}

/** Twice the smaller tail, as SciPy computes it: with ties the distribution may be asymmetric. */
function exactP(ranks: readonly number[], sizeOfFirst: number): number {
  const [first, second] = [ranks.slice(0, sizeOfFirst), ranks.slice(sizeOfFirst)];
  const smaller = first.length <= second.length ? first : second;
  const observed = sum(smaller);
  const counts = countSubsetsBySum(ranks, smaller.length);
  const at = counts[observed]!;
  const below = sum(counts.subarray(0, observed));
  const above = sum(counts.subarray(observed + 1));
  return Math.min(1, (2 * (Math.min(below, above) + at)) / (below + at + above));
}

/** At index n: how many subsets of `size` ranks add up to n. */
function countSubsetsBySum(ranks: readonly number[], size: number): Float64Array {
  const greatest = sum(ranks.toSorted((a, b) => b - a).slice(0, size));
  const counts = Array.from({ length: size + 1 }, () => new Float64Array(greatest + 1));
  counts[0]![0] = 1;
  for (const rank of ranks) {
    // From the largest subsets down, so that each rank is used once.
    for (let chosen = size; chosen > 0; chosen--) {
      const [without, withRank] = [counts[chosen - 1]!, counts[chosen]!];
      for (let total = greatest; total >= rank; total--) withRank[total]! += without[total - rank]!;
    }
  }
  return counts[size]!;
}

function approximateP(u: number, sizeOfFirst: number, ranks: readonly number[]): number {
  const all = ranks.length;
  const pairs = sizeOfFirst * (all - sizeOfFirst);
  const ties = [...Map.groupBy(ranks, (rank) => rank).values()];
  const tied = sum(ties.map(({ length }) => length ** 3 - length));
  const variance = (pairs / 12) * (all + 1 - tied / (all * (all - 1)));
  if (variance === 0) return 1;
  const distance = Math.max(0, Math.abs(u - pairs / 2) - 0.5);
  return 2 * normalTail(distance / Math.sqrt(variance));
}

/**
 * The probability that a standard normal variable is at least z, for z ≥ 0. Exact to about 14 digits, in the
 * far tail too.
 */
export function normalTail(z: number): number {
  const density = Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI);
  if (z < 3) {
    // z + z³/3 + z⁵/(3·5) + …; in the tail the subtraction would lose all digits.
    let series = z;
    for (let term = z, odd = 3; term > series * Number.EPSILON; odd += 2) {
      term *= (z * z) / odd;
      series += term;
    }
    return 0.5 - density * series;
  }
  // z + 1/(z + 2/(z + 3/(z + …))), from the inside out.
  let fraction = z;
  for (let step = 200; step > 0; step--) fraction = z + step / fraction;
  return density / fraction;
}
