import { expect, test } from 'vitest';
import { isTooSlowForBaseline } from '../../src/judge/verdicts/outcomes.ts';
import { summarizeRun } from '../../src/reports/run/summary.ts';
import { literalRun } from '../judge/literal-results.ts';

test.each([
  ['saturated CPUs', 0.98, 50, 50, 'the CPUs were up to 98 % busy'],
  ['a much slower probe', 0.6, 50, 1_000, 'wrote every 1.0 s instead of every 50 ms'],
  ['a slightly slower probe', 0.6, 50, 100, undefined],
  ['a long interval that the user chose', 0.6, 1_000, 1_000, undefined],
])(
  'only a slow run has a warning and is no baseline: %s',
  (_, busy, plannedIntervalMs, intervalMs, warning) => {
    const { harness, workload } = literalRun();
    const run = literalRun({
      harness: { ...harness, processors: { ...harness.processors, busy } },
      workload: { ...workload, plannedIntervalMs, intervalMs },
    });
    expect(isTooSlowForBaseline(run)).toBe(warning !== undefined);
    expect(new Map(summarizeRun(run)).get('Test machine')).toEqual(
      warning && expect.stringContaining(warning),
    );
  },
);
