import { expect, test } from 'vitest';
import { getNaturalSpreadMs } from '../../../../src/judge/analysis/compare/natural-spread.ts';
import { shopRun } from '../../../features/service/shop-runs.ts';
import { literalRun } from '../../literal-results.ts';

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
