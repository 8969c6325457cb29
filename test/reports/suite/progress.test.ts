import { expect, test } from 'vitest';
import type { Result } from '../../../src/judge/formats/suite-json.ts';
import { progress } from '../../../src/reports/suite/progress.ts';
import { literalResult } from '../../judge/literal-results.ts';

const one = (changes: Partial<Result> = {}) => ({ ...literalResult({}, 9_200), tookMs: 60_000, ...changes });
const suite = { planned: 11, leftMs: 600_000 };

test('shows the result of the newest run, and how long the rest may take', () => {
  const first = one();
  expect(progress(first, [first], suite)).toBe(
    '1 of 11: kill-leader kraft 3.9.2 passed, writes unavailable 9.2 s; about 10 min left',
  );
});

test('the last run has no remaining time', () => {
  const first = one();
  expect(progress(first, [first], { planned: 1, leftMs: 0 })).toMatch(/writes unavailable 9\.2 s$/);
});

test('counts a retried run once', () => {
  const undecided = one({ outcome: 'inconclusive' });
  const again = one({ attempt: 2, n: 3, set: ['broker:a=1'] });
  expect(progress(again, [undecided, again], suite)).toBe(
    '1 of 11: kill-leader kraft 3.9.2, broker:a=1, run 3, retry passed, writes unavailable 9.2 s; about 10 min left',
  );
});

test('leaves out the outage if there was none', () => {
  const calm = { ...literalResult({}, 0), tookMs: 1 };
  expect(progress(calm, [calm], suite)).toMatch(/kraft 3\.9\.2 passed; about/);
});

test('gives the reason why a run was skipped, but does not repeat an error', () => {
  const { run: _, ...rest } = one({ outcome: 'not run', reason: 'broker-2 did not start', tookMs: 0 });
  const crashed = { ...rest, tookMs: 5_000 };
  expect(progress(crashed, [crashed], suite)).toMatch(/ not run$/);
  expect(progress(rest, [rest], suite)).toMatch(
    /^1 of 11: kill-leader kraft 3\.9\.2 not run \(broker-2 did not start\)$/,
  );
});
