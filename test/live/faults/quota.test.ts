/** A quota throttles one client. */
import { expect, test } from 'vitest';
import experiment from '../../../experiments/clients/producer-throttled.ts';
import { runExperiments } from '../../../src/index.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { resultsFolder } from '../program.ts';

test('the brokers throttle only that client, and the summary says so', async () => {
  const [result] = await runExperiments([experiment], { kafka: '3.9.2', retry: false, out: resultsFolder() });
  expect(result).toMatchObject({ outcome: 'passed', reason: '' });
  const run = result!.run!;
  expect(run.produce.longestThrottledMs).toBeUndefined();
  const summary = summarizeRun(run).join('\n');
  expect(summary).toContain('throttled kafka-chaos-java with a quota (producer_byte_rate=200)');
  expect(summary).toMatch(/java was unavailable .* throttled by a quota/);
});
