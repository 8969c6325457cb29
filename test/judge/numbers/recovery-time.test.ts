import { expect, test } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { measureRecoveryMs } from '../../../src/judge/numbers/recovery-time.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { recoversAfterHealing } from '../../../src/runner/experiment/expectation.ts';
import { literalRun } from '../literal-results.ts';

// The fault begins after 10 s, its healing after 20 s, and its node is back after 22 s.
const base = literalRun({ phases: [{ name: 'healing', atMs: 20_000 }] });
const fault = base.faults[0]!;
const withFullIsr = (fullIsrMs: number | null) => ({ recovery: { ...base.recovery, fullIsrMs } });

test.each<[string, Partial<Run>, number | null]>([
  ['all replicas are in sync', {}, 6_300],
  ['the node is back', withFullIsr(0), 2_000],
  ['admin requests succeed', { admin: literalRun({}, 19_000).produce }, 9_000],
  [
    'links are healed, however long their check takes',
    { ...withFullIsr(0), faults: [{ ...fault, nodes: [] }] },
    0,
  ],
  ['a broker that restarts by itself is in sync', { faults: [{ ...fault, kind: 'restart' }] }, 16_300],
  ['the run ends', withFullIsr(null), null],
])('the recovery lasts until %s', (_, changes, expectedMs) => {
  expect(measureRecoveryMs({ ...base, ...changes })).toBe(expectedMs);
});

test('it counts from the healing of the last fault', () => {
  const phases = [...base.phases, { name: 'healing' as const, atMs: 40_000 }];
  const faults = [fault, { ...fault, injectedAtMs: 30_000, healedAtMs: 45_000 }];
  expect(measureRecoveryMs({ ...base, phases, faults })).toBe(5_000);
});

test('a recovery that never came fails its expectation', () => {
  const judge = (run: Run) => judgeExpectations([recoversAfterHealing], run)[0]!.outcome;
  expect([base, { ...base, ...withFullIsr(null) }].map(judge)).toEqual(['passed', 'failed']);
});
