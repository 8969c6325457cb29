import { expect, test } from 'vitest';
import { listLoadStatements } from '../../../src/features/load/checks.ts';
import type { Load } from '../../../src/features/load/measure/index.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { compareRuns } from '../../../src/reports/run/side-by-side.ts';
import { summarizeRun } from '../../../src/reports/run/summary.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { writeHistory } from './load-history.ts';

const silence = (second: number) => ({
  writtenBytes: 0,
  latencies: [],
  waitMs: (second + 2) * 1_000,
  silentMs: (second + 2) * 1_000,
});
const after = (fault: string) => writeHistory().pass(10).enter('fault').inject(fault);
const summarize = (load: Load) => summarizeRun(literalRun({ load })).join('\n');

test('the records of a topic that is gone are not called safe', () => {
  const load = after('reformat')
    .pass(15, (second) => ({ ...silence(second), broker: null }))
    .measure();
  const run = literalRun({ load });
  expect(load).toMatchObject({ lost: null, catchUpMs: null, stillBehind: 3 });
  expect(summarize(load)).toContain('50,000 acknowledged, lost: unknown');
  expect(summarize(load)).not.toContain('kept up');
  expect(compareRuns([run])).toMatch(/ {2}records lost +unknown/);
  const [judged] = judgeExpectations([{ name: 'no loss', measure: 'load.lost', equals: 0 }], run);
  expect(judged!.outcome).toBe('inconclusive');
});

test('a topic that begins again at offset 0 has lost all records', () => {
  const load = after('reformat')
    .pass(5, silence)
    .pass(1, () => ({ lostRecords: 50_000 }))
    .measure();
  expect(summarize(load)).toContain('acknowledged, 50,000 lost');
  expect(summarize(load)).not.toContain('consumers kept up');
});

test('a loss is a lower bound while another partition is silent', () => {
  const load = after('wipe')
    .pass(5, (second) => ({ ...silence(second), lostRecords: 2 }))
    .measure();
  expect(summarize(load)).toContain('at least 10 lost');
});

test('a partition that falls silent long after the fault is not checked either', () => {
  expect(after('kill').pass(20).pass(40, silence).measure().lost).toBeNull();
});

test('a load that ended before the fault proves nothing to an upgrade', () => {
  const [carried] = listLoadStatements(after('kill').measure(), literalRun());
  expect(carried).toMatchObject({ state: 'inconclusive', reasons: [expect.stringContaining('may be lost')] });
});

test('partitions that answer slowly have proved that they lost nothing', () => {
  expect(
    after('kill')
      .pass(20, () => ({ waitMs: 9_000, silentMs: 6_000 }))
      .measure().lost,
  ).toBe(0);
});
