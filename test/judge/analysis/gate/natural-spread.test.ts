import { expect, test } from 'vitest';
import { getNaturalSpreadMs } from '../../../../src/judge/analysis/compare/natural-spread.ts';
import { shopRun } from '../../../features/service/shop-runs.ts';
import { literalRun } from '../../literal-results.ts';

test('a slower start of the controllers excuses only the outage that waited for it', () => {
  const run = (healedAtMs: number) => {
    const { faults, produce: admin } = literalRun({}, healedAtMs - 10_000);
    const phases = [{ name: 'healing' as const, atMs: 20_000 }];
    return literalRun({ admin, phases, faults: [{ ...faults[0]!, healedAtMs }] }, 500);
  };
  const sides = { base: [run(40_000)], head: [run(47_000)], hasChanged: true };
  expect(getNaturalSpreadMs({ measure: 'admin.longestMs', label: '', unit: 'ms' }, sides)).toBe(7_000);
  expect(getNaturalSpreadMs({ measure: 'produce.longestMs', label: '', unit: 'ms' }, sides)).toBe(0);
});

test('the polling error of an output command excuses only the stalls of the service', () => {
  const stored = shopRun('disk-is-slow');
  const run = (resolutionMs: number) => ({
    ...literalRun(),
    service: { ...stored.service!, queries: { resolutionMs } } as never,
  });
  const sides = { base: [run(1_050)], head: [run(1_000), run(1_150)], hasChanged: false };
  const stall = { measure: 'service.silenceMs', label: '', unit: 'ms', party: 'service' } as const;
  expect(getNaturalSpreadMs(stall, sides)).toBe(2_050);
  expect(getNaturalSpreadMs({ ...stall, measure: 'produce.longestMs', party: 'kafka' }, sides)).toBe(0);
});
