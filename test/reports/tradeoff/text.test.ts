import { describe, expect, test } from 'vitest';
import { summaryMd } from '../../../src/reports/suite/summary-md.ts';
import { speedRun, sweepOf, timeoutStudy } from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { literalResult, literalResults } from '../../judge/literal-results.ts';

describe('a sweep in summary.md', () => {
  test('has the trade-off and the recommendation before the runs', () => {
    const md = summaryMd(timeoutStudy());
    const order = [
      '## Outage vs. false failovers',
      '| ● | 6000 | 5.5 s (5.2 to 5.9 s) | 2 (1.4 to 2.6) | 10 | valid trade-off |',
      "Recommended: zookeeper.session.timeout.ms=18000 (Kafka's default).",
      'server.properties of the brokers:\n\n```\nzookeeper.session.timeout.ms=18000\n',
      '| 6000 | controller-broker-pauses | 5 | 2 | 4 | 0 | 450 | 1.8 s | 48 ms |',
      '## Runs',
      '|  | Experiment | Cluster |',
    ].map((part) => md.indexOf(part));
    expect(order).not.toContain(-1);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
  });

  test('says how many combinations were sampled', () => {
    expect(summaryMd(timeoutStudy({ gridSize: 64 }))).toContain(
      'The sweep tested a sample of 4 of the 64 possible combinations.',
    );
  });

  test('escapes markup in reasons and settings', () => {
    const reason = '<img src=x> | [link](http://x)';
    const set = ['broker:a=<b>'];
    const dead = speedRun(set, 1, 1, { outcome: 'not run', run: undefined, reason });
    const md = summaryMd(sweepOf([dead], { axes: [{ setting: 'broker:a', values: ['<b>'] }] }));
    expect(md).toContain('\\<b\\>: no conclusive run (1 not run): \\<img src=x\\> \\| \\[link\\](http://x)');
    expect(md).not.toMatch(/(?<!\\)<(img|b)/);
  });

  test('is empty if the results are not those of a sweep', () => {
    expect(summaryMd(literalResults([literalResult()]))).not.toContain('false failovers');
  });
});
