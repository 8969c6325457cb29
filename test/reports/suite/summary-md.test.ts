import { describe, expect, test } from 'vitest';
import { compareFolders } from '../../../src/judge/analysis/compare/compare.ts';
import type { Result, Results } from '../../../src/judge/formats/suite-json.ts';
import {
  formatOutcomeCounts,
  getSuiteOutcome,
  sortWorstFirst,
} from '../../../src/judge/verdicts/outcomes.ts';
import { githubAnnotations, junitXml } from '../../../src/reports/suite/ci.ts';
import { summaryMd } from '../../../src/reports/suite/summary-md.ts';
import { describeTime, splitTime } from '../../../src/reports/suite/time-spent.ts';
import { literalResult, literalResults, literalRun } from '../../judge/literal-results.ts';

const broken = {
  name: 'no acknowledged record is lost',
  bound: '= 0',
  measured: 3,
  outcome: 'failed',
} as const;
const failing = literalResult({
  index: 1,
  experiment: 'unclean-off',
  outcome: 'failed',
  run: literalRun({ experiment: 'unclean-off', outcome: 'failed', expectations: [broken] }),
});
const again: Result[] = [
  literalResult({ index: 2, experiment: 'none', outcome: 'inconclusive' }, 0),
  literalResult({ index: 2, experiment: 'none', attempt: 2 }, 0),
];
const results = literalResults([
  literalResult(),
  failing,
  ...again,
  literalResult({ index: 3, experiment: 'wipe', outcome: 'not run' }),
]);

describe('the outcome of a suite', () => {
  test('counts the last attempt of each run', () => {
    expect(formatOutcomeCounts(results.results)).toBe('2 passed, 1 not run, 1 failed');
    expect(formatOutcomeCounts(again)).toBe('1 passed');
  });

  test('is the worst of them', () => {
    expect(getSuiteOutcome(results.results)).toBe('failed');
    expect(getSuiteOutcome(again)).toBe('passed');
    expect(getSuiteOutcome([literalResult({ outcome: 'not run' })])).toBe('inconclusive');
    expect(getSuiteOutcome([])).toBe('inconclusive');
  });

  test('sorts the worst first, then the longest outage', () => {
    const order = sortWorstFirst([literalResult({}, 100), ...results.results]).map(({ outcome, run }) =>
      outcome === 'passed' ? run!.produce.longestMs : outcome,
    );
    expect(order).toEqual(['failed', 'inconclusive', 'not run', 9_200, 100, 0]);
  });
});

describe('summary.md', () => {
  const md = summaryMd(results);

  test('tells partitions apart that were unavailable for different times', () => {
    const { produce } = literalRun();
    const [longest] = produce.partitions;
    const partitions = [longest!, { ...longest!, partition: 1, longestMs: 2_000 }];
    const run = literalRun({ produce: { ...produce, partitions } });
    expect(summaryMd(literalResults([literalResult({ run })]))).toContain(
      '| 9.2 s on 1 of 2 partitions, 2.0 s on 1 |',
    );
  });

  test('has the outcomes in its first line', () => {
    expect(md).toMatch(/^# kafka-chaos suite nightly: 2 passed, 1 not run, 1 failed\n/);
  });

  test('keeps a title as text', () => {
    expect(summaryMd({ ...results, what: '<img src=x>' })).toMatch(/^# kafka-chaos \\<img src=x\\>: /);
  });

  test('has a row for each run, the worst first', () => {
    const rows = md.split('\n').filter((line) => line.startsWith('| ') && line.includes('3.9.2'));
    expect(rows[0]).toMatch(
      /❌ failed \| unclean-off \| KRaft 3\.9\.2 \| 9\.2 s \| none over 250 ms \| 4\.3 s \| 450 CONNECTION\\_CLOSED \| 4,812 \| 0/,
    );
    expect(rows).toHaveLength(4);
  });

  test('has a column for administration if any run measured it', () => {
    expect(md).not.toContain('Admin');
    const run = literalRun({ admin: literalRun({}, 30_700).produce }, 0);
    const administered = summaryMd(
      literalResults([literalResult({ run }), literalResult({ index: 1, mode: 'zk' })]),
    );
    expect(administered).toContain(
      '| Writes unavailable | Reads unavailable | Admin unavailable | Recovery |',
    );
    expect(administered).toMatch(/KRaft 3\.9\.2 \| none over 250 ms \| none over 250 ms \| 30\.7 s \|/);
    expect(administered).toMatch(/ZooKeeper 3\.9\.2 \| 9\.2 s \| none over 250 ms \| not measured \|/);
  });

  test('has the reasons before the table, also of runs that were retried', () => {
    expect(md.indexOf('## Runs that did not pass')).toBeLessThan(md.indexOf('| Experiment |'));
    expect(md).toContain('no acknowledged record is lost: measured 3, expected 0');
    expect(md).toContain('**wipe kraft 3.9.2** not run: interrupted before');
    expect(md).toContain('**none kraft 3.9.2** inconclusive');
    expect(md).toContain('1 inconclusive run was retried');
  });

  test('says that lost records are expected', () => {
    const expectations = [
      { name: 'it loses', measure: 'safety.lost', bound: '≥ 100', measured: 469, outcome: 'passed' as const },
    ];
    const run = literalRun({ expectations, safety: { ...literalRun().safety, lost: 469 } });
    expect(summaryMd(literalResults([literalResult({ run })]))).toContain('| 469 (expected) |');
  });

  test('has one row for repeated runs, with their medians', () => {
    const repeats = literalResults([
      ...[8_400, 8_100, 8_600, 8_300, 9_900].map((ms, at) =>
        literalResult({ index: at, n: at + 1, outcome: at === 4 ? 'failed' : 'passed' }, ms),
      ),
      literalResult({ index: 5, mode: 'zk' }, 13_900),
      literalResult({ index: 6, n: 6, outcome: 'inconclusive' }, 60_000),
      literalResult({ index: 6, n: 6, attempt: 2, outcome: 'not run' }),
    ]);
    const lines = summaryMd(repeats)
      .split('\n')
      .filter((line) => line.startsWith('| ') && line.includes('kill-leader'));
    expect(lines).toEqual([
      '| ❌ 1 failed, 1 not run, 4 passed | kill-leader | KRaft 3.9.2 | 8.4 s (8.1 to 9.9 s) | none over 250 ms | 4.3 s | 450 CONNECTION\\_CLOSED | 24,060 | 0 |',
      '| ✅ passed | kill-leader | ZooKeeper 3.9.2 | 13.9 s | none over 250 ms | 4.3 s | 450 CONNECTION\\_CLOSED | 4,812 | 0 |',
    ]);
    expect(summaryMd(repeats)).toContain('Repeated runs share a row');
    expect(md).not.toContain('Repeated runs share a row');
  });

  test('has a row for each combination of settings', () => {
    const results = ['4000', '9000'].map((ms, index) =>
      literalResult({ index, set: [`broker:broker.session.timeout.ms=${ms}`] }),
    );
    expect(summaryMd(literalResults(results))).toContain(
      '| kill-leader broker:broker.session.timeout.ms=9000 | KRaft 3.9.2 | 9.2 s |',
    );
  });

  test('has no numbers for repeats that did not start', () => {
    const none = [1, 2].map((n) => literalResult({ index: n, n, outcome: 'not run' }));
    expect(summaryMd(literalResults(none))).toContain(
      '| ⏹️ 2 not run | kill-leader | KRaft 3.9.2 | – | – | – | – | – |',
    );
  });

  test('escapes markup in reasons', () => {
    const trouble = { atMs: 1, what: 'a | b\n<img src=x> [link](http://x) `code`' };
    const harness = { ...literalRun().harness, troubles: [trouble] };
    const run = literalRun({ outcome: 'inconclusive', harness });
    const evil = summaryMd(literalResults([literalResult({ outcome: 'inconclusive', run })]));
    expect(evil).toContain('a \\| b \\<img src=x\\> \\[link\\](http://x) \\`code\\`');
  });
});

describe('junit.xml', () => {
  const xml = junitXml(results);

  test('has a test case for each run, and the totals', () => {
    expect(xml).toContain('<testsuites name="suite nightly" tests="5" failures="1" errors="1" skipped="1"');
    expect(xml.match(/<testcase /g)).toHaveLength(5);
    expect(xml).toContain('<testcase classname="kill-leader" name="kraft 3.9.2" time="60.000">');
  });

  test('reports failed runs as failures, runs without a result as errors, and retried runs as skipped', () => {
    expect(xml).toMatch(/<failure message="no acknowledged record is lost: measured 3, expected 0">/);
    expect(xml).toMatch(/<error message="interrupted before">/);
    expect(xml).toMatch(/<skipped message=/);
  });

  test('gives each test case its own name, because CI servers merge equal names', () => {
    const set = (value: number) => ({ set: [`broker:a=${value}`] });
    const points = [1, 2].map((value, index) => literalResult({ index, ...set(value) }));
    const nights = [3, 4].map((index) => literalResult({ index, ...set(1) }));
    const cases = junitXml(literalResults([...points, ...nights])).matchAll(
      /<testcase classname="kill-leader" name="(.*?)"/g,
    );
    expect([...cases].map(([, name]) => name)).toEqual([
      'kraft 3.9.2, broker:a=1 (1)',
      'kraft 3.9.2, broker:a=2',
      'kraft 3.9.2, broker:a=1 (4)',
      'kraft 3.9.2, broker:a=1 (5)',
    ]);
  });

  test('says in the output of a run what got worse than before', () => {
    const [before, now] = [8_000, 30_000].map((ms) => literalResults([literalResult({}, ms)])) as [
      Results,
      Results,
    ];
    expect(junitXml(now, compareFolders(before, now))).toMatch(
      /<system-out> *Worse than before +writes unavailable 30\.0 s instead of 8\.0 s\n/,
    );
    expect(junitXml(before, compareFolders(before, before))).not.toContain('Worse');
  });

  test('escapes markup and control characters', () => {
    const result = literalResult({ outcome: 'not run', reason: '<&"\'>\u0000\u001b[31m\ud800 ok' });
    expect(junitXml(literalResults([result]))).toContain(
      '&lt;&amp;&quot;&apos;&gt;\ufffd\ufffd[31m\ufffd ok',
    );
  });
});

test('annotations for GitHub escape line breaks, so that a message cannot begin another one', () => {
  const evil = literalResult({ index: 9, outcome: 'not run', reason: 'first\n::error::second 100%' });
  expect(githubAnnotations(literalResults([failing, evil, literalResult()]))).toEqual([
    '::error title=unclean-off kraft 3.9.2::no acknowledged record is lost: measured 3, expected 0',
    '::warning title=kill-leader kraft 3.9.2::first%0A::error::second 100%25',
  ]);
});

test('the tenth annotation for GitHub names all other runs, because it shows no more', () => {
  const many = Array.from({ length: 12 }, (_, i) => ({ ...failing, index: i, experiment: `e${i}` }));
  const lines = githubAnnotations(literalResults(many));
  expect(lines).toHaveLength(10);
  expect(lines.at(-1)).toBe('::error title=3 more runs::e9 kraft 3.9.2, e10 kraft 3.9.2, e11 kraft 3.9.2');
});

describe('the time of a suite', () => {
  const phases = [
    ['warm-up', 100],
    ['steady', 10_100],
    ['fault', 15_100],
    ['healing', 26_100],
    ['recovery', 30_100],
    ['catch-up', 35_100],
    ['final-read', 36_000],
    ['end', 38_100],
  ].map(([name, atMs]) => ({ name, atMs })) as ReturnType<typeof literalRun>['phases'];
  const result = literalResult({ tookMs: 48_000, run: literalRun({ phases }) });

  test('is split into parts that add up to the whole', () => {
    const spent = splitTime(result)!;
    expect(spent).toEqual({
      boot: 5_000,
      warmUp: 10_000,
      steady: 5_000,
      broken: 15_000,
      watched: 5_000,
      catchUp: 900,
      readBack: 2_100,
      rest: 5_000,
    });
    expect(Object.values(spent).reduce((a, b) => a + b)).toBe(result.tookMs);
  });

  test('has the overhead of each run', () => {
    expect(describeTime([result, result])).toBe(
      '2 runs took 96.0 s: boot 10.0 s, warm-up 20.0 s, steady phase 10.0 s, faults and recovery 30.0 s, observation after recovery 10.0 s, ' +
        'consumer catch-up 1.8 s, final read 4.2 s, other 10.0 s. Overhead per run: 17.1 s',
    );
  });

  test('is left out for old runs without phases', () => {
    expect(describeTime([literalResult()])).toBe('');
  });
});

test('summary.md says that a run with another fault duration checks fewer expectations', () => {
  const summarize = (set: string[]) => summaryMd(literalResults([literalResult({ set })]));
  expect(summarize(['fault:forMs=20000'])).toContain('are skipped');
  expect(summarize(['fault:delayMs=200'])).not.toContain('are skipped');
});
