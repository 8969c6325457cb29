import { expect, test } from 'vitest';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { select } from '../../findings/stored-runs.ts';

test('the brokers throttled only one client, and the summary says so', () => {
  const run = select('quota', 'producer-throttled')[0]!;
  expect(run.produce.longestThrottledMs).toBeUndefined();
  const summary = summarizeRun(run).join('\n');
  expect(summary).toContain('throttled kafka-chaos-java with a quota (producer_byte_rate=200)');
  expect(summary).toMatch(/java was unavailable .* throttled by a quota/);
});
