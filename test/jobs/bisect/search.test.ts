import { describe, expect, test } from 'vitest';
import {
  bisect,
  compareMeasure,
  type Difference,
  firstRuns,
  mostRuns,
} from '../../../src/jobs/bisect/search.ts';
import { defaultThreshold } from '../../../src/judge/analysis/compare/compare.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import { createRandom } from '../../../src/runner/random.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';

/**
 * Points with an outage of so many seconds each. `isClear` says from how many runs on a difference can be
 * seen.
 */
function search(outages: readonly number[], isClear = (_: number, __: number, ___: number) => true) {
  const measured: string[] = [];
  const compare = (base: Results, head: Results): Difference => {
    const [[a, runs], [b]] = [base, head] as unknown as [[number, number], [number]];
    if (!isClear(runs, a, b)) return 'unclear';
    return outages[b]! > outages[a]! ? 'worse' : 'same';
  };
  const measure = async (point: number, runs: number) => {
    measured.push(`${point}×${runs}`);
    return [point, runs] as unknown as Results;
  };
  return bisect(outages.length, measure, compare).then((found) => ({ ...found, measured }));
}

describe('a bisection', () => {
  test('finds the first bad point, wherever it is, in as few steps as possible', async () => {
    const random = createRandom(3);
    for (let round = 0; round < 100; round++) {
      const points = random.between(2, 33);
      const firstBad = random.between(1, points - 1);
      const outages = Array.from({ length: points }, (_, point) => (point < firstBad ? 8 : 30));
      const found = await search(outages);
      expect(found).toMatchObject({ isWorse: true, firstBad, unclear: [] });
      expect(found.steps.length).toBeLessThanOrEqual(Math.ceil(Math.log2(points - 1)));
    }
  });

  test('measures nothing in between if the ends do not differ', async () => {
    const found = await search([8, 8, 8, 8]);
    expect(found).toMatchObject({ isWorse: false, steps: [] });
    expect(found.measured).toEqual([`0×${firstRuns}`, `3×${firstRuns}`]);
  });

  test('adds runs while a difference is not clear', async () => {
    const found = await search([8, 30], (runs) => runs >= 2 * firstRuns);
    expect(found).toMatchObject({ isWorse: true, firstBad: 1 });
    expect(found.measured).toContain(`1×${2 * firstRuns}`);
  });

  test('names a point between both ends as unclear', async () => {
    const found = await search([8, 20, 30]);
    expect(found).toMatchObject({ firstBad: 1, unclear: [1] });
    expect(found.measured).toContain(`1×${firstRuns}`);
  });

  test('gives up after some runs', async () => {
    const found = await search([8, 30], () => false);
    expect(found.isWorse).toBe(false);
    expect(found.measured.at(-1)).toBe(`1×${mostRuns}`);
  });
});

describe('two points', () => {
  const resultsOf = (outagesMs: readonly number[], lost = 0) =>
    literalResults(
      outagesMs.map((longestMs, index) => {
        const { safety } = literalRun();
        const run = literalRun({ safety: { ...safety, lost } }, longestMs);
        return literalResult({ index, n: index + 1, run });
      }),
    );
  const compare = (good: Results, bad: Results) =>
    compareMeasure(good, bad, 'produce.longestMs', defaultThreshold);
  const short = [8_100, 8_400, 8_200, 8_300];
  const long = [30_100, 30_400, 30_200, 30_300];

  test('differ if four outages are clearly longer than four others', () => {
    expect(compare(resultsOf(short), resultsOf(long))).toBe('worse');
    expect(compare(resultsOf(long), resultsOf(short))).toBe('same');
  });

  test('are unclear with fewer runs', () => {
    const longer = [10_400, 10_200, 10_300];
    expect(compare(resultsOf(short.slice(1)), resultsOf(longer))).toBe('unclear');
  });

  test('differ with a single run if no stored pair of runs is so far apart by chance', () => {
    expect(compare(resultsOf([11_600]), resultsOf([28_700]))).toBe('worse');
  });

  test('differ at once if only the second loses records', () => {
    expect(compare(resultsOf([8_000]), resultsOf([8_000], 3))).toBe('worse');
  });
});
