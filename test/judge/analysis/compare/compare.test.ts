import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { matchCells } from '../../../../src/judge/analysis/compare/cells.ts';
import { compareFolders, isWorse, listWorse } from '../../../../src/judge/analysis/compare/compare.ts';
import { findBrokenGuarantees } from '../../../../src/judge/analysis/compare/new-damage.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../../src/judge/formats/suite-json.ts';
import {
  reportInMarkdown,
  reportInTerminal,
  reportSections,
} from '../../../../src/reports/compare/comparison.ts';
import { literalRun } from '../../literal-results.ts';
import { folder, fourSeconds, nineSeconds, repeats } from './literal-runs.ts';

const text = (base: Results, head: Results, all = false) =>
  stripVTControlCharacters(reportInTerminal(reportSections(compareFolders(base, head), all, true)));
const compareFirst = (base: Results, head: Results) => compareFolders(base, head).cells[0]!;

const atSession = (timeout: string) => ({
  cluster: {
    ...literalRun().cluster,
    effectiveConfig: { 'broker-1': { 'broker.session.timeout.ms': timeout } },
  },
});
const nine = folder(repeats(nineSeconds, {}, atSession('9000')));
const four = folder(repeats(fourSeconds, {}, atSession('4000')));

describe('a folder of results', () => {
  test('has no difference to itself', () => {
    const compared = compareFolders(nine, nine);
    expect(
      new Set(compared.cells.flatMap(({ comparisons }) => comparisons.map(({ verdict }) => verdict))),
    ).toEqual(new Set(['no difference']));
    expect(isWorse(compared)).toBe(false);
  });

  test('with a session timeout of 4 s is better than one with 9 s', () => {
    expect(compareFirst(nine, four).comparisons[0]).toMatchObject({ verdict: 'better' });
    expect(isWorse(compareFolders(nine, four))).toBe(false);
    expect(isWorse(compareFolders(four, nine))).toBe(true);
  });

  test('is compared in a table (wording)', () => {
    expect(text(nine, four)).toBe(`BASE: suite nightly, started 2026-11-25 02:00: 8 runs
HEAD: suite nightly, started 2026-11-25 02:00: 8 runs
changed: broker.session.timeout.ms 9000 -> 4000
1 experiment (counted per mode), 5 comparisons: 2 better, 3 no difference

kill-leader kraft, 8 runs vs. 8
                                BASE     HEAD     difference
  writes unavailable            8.4 s    3.5 s    −5.0 s       better
  writes unavailable in total   8.4 s    3.5 s    −5.0 s       better
  reads unavailable             0 ms     0 ms     0 ms         no difference
  recovery                      4.3 s    4.3 s    0 ms         no difference
  failed runs                   0 of 8   0 of 8                no difference
`);
  });
});

test('ignores outages that one side could not notice', () => {
  const probedEvery = (intervalMs: number, longestMs: number) => {
    const { produce } = literalRun({}, longestMs);
    return folder(
      repeats(Array(8).fill(longestMs), {}, { produce: { ...produce, thresholdMs: 5 * intervalMs } }),
    );
  };
  const [rarely, often] = [probedEvery(200, 0), probedEvery(50, 600)];
  expect(isWorse(compareFolders(rarely, often))).toBe(false);
  expect(isWorse(compareFolders(probedEvery(50, 0), often))).toBe(true);
});

test('shows the worst cell first and only counts cells without changes (wording)', () => {
  const others = [
    repeats([200, 210, 220], { experiment: 'stop-leader' }),
    repeats(nineSeconds, { experiment: 'pause-leader' }),
  ];
  const base = folder(...others, repeats(nineSeconds), repeats(fourSeconds, { mode: 'zk' }));
  const twice = fourSeconds.map((ms) => 2 * ms);
  const head = folder(...others, repeats(fourSeconds), repeats(twice, { mode: 'zk' }));
  const titles = reportSections(compareFolders(base, head), false).flatMap(({ title }) => title ?? []);
  expect(titles).toEqual(['kill-leader zk, 8 runs vs. 8', 'kill-leader kraft, 8 runs vs. 8']);
  expect(text(base, head)).toContain('2 experiments without changes: 10 no difference');
  const all = reportSections(compareFolders(base, head), true).flatMap(({ title }) => title ?? []);
  expect(all).toHaveLength(4);
});

test('one lost record makes HEAD worse, and the report shows it', () => {
  const lost = { safety: { ...literalRun().safety, lost: 3 } };
  const base = folder(repeats([9_200]), repeats([9_200], { mode: 'zk' }));
  const head = folder(repeats([9_200], {}, lost), repeats([9_200], { mode: 'zk' }));
  expect(isWorse(compareFolders(base, head))).toBe(true);
  expect(isWorse(compareFolders(head, base))).toBe(false);
  expect(compareFirst(base, head).brokenGuarantees).toMatchObject([
    { measure: 'safety.lost', head: { count: 3 } },
  ]);
  expect(text(base, head)).toMatch(/kill-leader kraft .* 3 .* worse\n/);
});

test('a loss counts in an experiment that BASE does not have', () => {
  const lost = { safety: { ...literalRun().safety, lost: 3 } };
  const head = folder(repeats([9_200]), repeats([9_200], { mode: 'zk', outcome: 'failed' }, lost));
  expect(isWorse(compareFolders(folder(repeats([9_200])), head))).toBe(true);
});

describe('an expectation that passed in every run of BASE', () => {
  const failed = {
    expectations: [{ name: 'back in 12 s', bound: '≤ 12000', measured: 13_000, outcome: 'failed' as const }],
  };
  const failing = (runs: number) =>
    folder(
      repeats(nineSeconds.slice(0, runs), { outcome: 'failed' }, failed),
      repeats(nineSeconds.slice(runs)),
    );

  test('may fail once in HEAD by chance', () => {
    const compared = compareFolders(nine, failing(1));
    expect(isWorse(compared)).toBe(false);
    expect(compared.cells[0]!.newFailures).toMatchObject([{ name: 'back in 12 s', runs: 1 }]);
    expect(text(nine, failing(1))).toContain('back in 12 s');
  });

  test('makes HEAD worse if it fails in half of the runs', () => {
    expect(isWorse(compareFolders(nine, failing(4)))).toBe(true);
    expect(isWorse(compareFolders(nine, failing(3)))).toBe(false);
  });

  test('makes HEAD worse if it fails in most runs', () => {
    expect(isWorse(compareFolders(nine, failing(7)))).toBe(true);
    const { newFailures, comparisons } = compareFirst(nine, failing(7));
    expect(newFailures).toMatchObject([{ runs: 7 }]);
    expect(comparisons.at(-1)).toMatchObject({ verdict: 'worse' });
  });

  test('is not reported if it failed in BASE too', () => {
    expect(compareFirst(failing(1), failing(7)).newFailures).toEqual([]);
  });
});

test('reports too few runs and how many are needed', () => {
  const base = folder(repeats([8_000]));
  const head = folder(repeats([12_000]));
  expect(compareFirst(base, head).comparisons.filter(({ doubt }) => doubt === 'too few runs')).toHaveLength(
    2,
  );
  expect(text(base, head)).toMatch(/ 5\sruns/);
});

test('the title of a table counts only the runs that its rows use', () => {
  const head = folder(repeats([40_000]), repeats([50_000], { n: 2, isRepetition: true }));
  const printed = text(folder(repeats([8_000])), head, true);
  expect(printed).toContain('kill-leader kraft, 1 run vs. 1, without 1 repetition in HEAD');
  expect(printed).toMatch(/failed runs +0 of 1 +0 of 1/);
});

test('lists cells on one side only and counts unused runs', () => {
  const base = folder(
    repeats([1, 2]),
    repeats([1], { mode: 'zk' }),
    repeats([1], { outcome: 'inconclusive' }),
  );
  const head = folder(
    repeats([1, 2]),
    repeats([1], { experiment: 'stop-leader' }),
    repeats([1], { outcome: 'not run' }),
  );
  expect(compareFolders(base, head)).toMatchObject({
    base: { runs: { conclusive: 3, inconclusive: 1, notRun: 0 } },
    head: { runs: { conclusive: 3, inconclusive: 0, notRun: 1 } },
    onlyBase: [{ experiment: 'kill-leader', mode: 'zk' }],
    onlyHead: [{ experiment: 'stop-leader', mode: 'kraft' }],
  });
});

test('results of another suite that lack most experiments of the baseline are incomplete', () => {
  const base = folder(repeats([1]), repeats([1], { experiment: 'a' }), repeats([1], { experiment: 'b' }));
  const head = { ...folder(repeats([1])), what: 'another suite' };
  expect(compareFolders(base, head).gaps).toEqual(['2 of 3 experiments have no result this time']);
});

test('an experiment may be left out, but it must have a result if it ran', () => {
  const base = folder(repeats([1]), repeats([1], { experiment: 'a' }));
  expect(compareFolders(base, folder(repeats([1]))).gaps).toEqual([]);
  const head = folder(repeats([1]), repeats([1], { experiment: 'a', outcome: 'inconclusive' }));
  expect(compareFolders(base, head).gaps).toEqual(['1 of 2 experiments has no result this time']);
});

test('shortens long lists unless --all is set', () => {
  const many = folder(
    repeats([1]),
    ...Array.from({ length: 9 }, (_, i) => repeats([1], { experiment: `other-${i}` })),
  );
  const one = folder(repeats([1]));
  expect(text(many, one).match(/other-\d/g)).toHaveLength(6);
  expect(text(many, one, true).match(/other-\d/g)).toHaveLength(9);
});

test('reports which cells have a difference if not all do', () => {
  const newer = { kafkaVersion: '4.3.1' };
  const base = folder(repeats(nineSeconds), repeats([1], { mode: 'zk' }));
  const head = folder(repeats(fourSeconds, newer), repeats([1], { mode: 'zk' }));
  expect(text(base, head)).toContain('changed in 1 experiment: Kafka 3.9.2 -> 4.3.1\n');
  expect(text(base, head)).toContain('kill-leader kraft, 8 runs vs. 8\nchanged: Kafka 3.9.2 -> 4.3.1\n');
});

test('Markdown has signs instead of colours (wording)', () => {
  const md = reportInMarkdown(reportSections(compareFolders(four, nine), false));
  expect(md).toMatch(/^# HEAD compared with BASE\n\n- BASE: suite nightly/);
  expect(md).toContain(
    '## kill-leader kraft, 8 runs vs. 8\n\n|  | BASE | HEAD | difference (95 % CI) | p |  |\n| --- |',
  );
  expect(md).toContain(
    '| writes unavailable | 3.5 s | 8.4 s | +5.0 s (+4.9 to +5.0 s) | 0.00031 | ❌ worse |\n',
  );
});

type Safety = Partial<Run['safety']>;
const runs = (safeties: Safety[], workload: Partial<Run['workload']> = {}) =>
  safeties.flatMap((safety, index) =>
    repeats(
      [1],
      { index },
      {
        safety: { ...literalRun().safety, ...safety },
        workload: { ...literalRun().workload, ...workload },
      },
    ),
  );
const broken = (base: ReturnType<typeof runs>, head: ReturnType<typeof runs>) =>
  matchCells(base, head).both.flatMap(findBrokenGuarantees);

const none = { lost: 0 };

test('one lost record is enough, even if other runs lost none', () => {
  expect(broken(runs([none, none]), runs([none, { lost: 3 }, none]))).toEqual([
    {
      measure: 'safety.lost',
      violation: expect.any(String),
      base: { count: 0, affectedRuns: 0, runs: 2 },
      head: { count: 3, affectedRuns: 1, runs: 3 },
    },
  ]);
});

test.each<keyof Run['safety']>([
  'undelivered',
  'skipped',
  'duplicates',
  'reordered',
  'phantom',
  'corrupted',
  'divergent',
  'offsetRewinds',
])('%s is a guarantee', (name) => {
  expect(broken(runs([{ [name]: 0 }]), runs([{ [name]: 1 }]))).toHaveLength(1);
});

test('allows repeated deliveries', () => {
  expect(broken(runs([{ redelivered: 0 }]), runs([{ redelivered: 90 }]))).toEqual([]);
});

test('reports neither guarantees that BASE broke too nor those that only BASE broke', () => {
  expect(broken(runs([none, { lost: 1 }]), runs([{ lost: 50 }]))).toEqual([]);
  expect(broken(runs([{ lost: 500 }]), runs([none]))).toEqual([]);
});

test('reports a known loss that has become much larger', () => {
  expect(broken(runs([{ lost: 1 }]), runs([{ lost: 500 }]))).toHaveLength(1);
});

test('a violation is new even if BASE could not check the guarantee', () => {
  expect(broken(runs([{ divergent: null }]), runs([{ divergent: 4 }]))).toHaveLength(1);
  expect(broken(runs([{ divergent: null }, { divergent: 0 }]), runs([{ divergent: 4 }]))).toHaveLength(1);
});

test('a loss counts even if somebody has changed acks', () => {
  expect(broken(runs([none]), runs([{ lost: 3 }], { acks: '1' }))).toHaveLength(1);
});

test('allows duplicates without idempotence', () => {
  const found = (client: string, idempotent?: boolean) => {
    const application = {
      client,
      intervalMs: 100,
      acks: 'all' as const,
      ...(idempotent !== undefined && { idempotent }),
    };
    const workload = { applications: [application] };
    return broken(runs([{ duplicates: 0 }], workload), runs([{ duplicates: 2 }], workload)).length;
  };
  expect([found('kafkajs'), found('platformatic', false), found('java', false)]).toEqual([0, 0, 0]);
  // Java's is idempotent by default.
  expect([found('kafkajs', true), found('java'), found('java', true)]).toEqual([1, 1, 1]);
});

test('a single outage twice as long makes HEAD worse, unless the machine had no processor time left', () => {
  const base = folder(repeats([11_600]));
  const headOn = (busy: number) => {
    const results = repeats([28_700]);
    for (const { run } of results) run!.harness.processors.busy = busy;
    return folder(results);
  };
  expect(isWorse(compareFolders(base, headOn(0.8)))).toBe(true);
  expect(compareFirst(base, headOn(0.8)).longerOutages).toMatchObject([{ state: 'worse' }]);
  expect(isWorse(compareFolders(base, headOn(0.99)))).toBe(false);
});

test('client libraries are compared, too: the probe does not feel their timeouts', () => {
  const of = (outagesMs: number[]) =>
    folder(
      repeats(fourSeconds).map((result, i) => {
        const java = { produce: literalRun({}, outagesMs[i]!).produce } as Run['clients'][string];
        return { ...result, run: { ...result.run!, clients: { java } } };
      }),
    );
  const compared = compareFolders(of(fourSeconds), of(fourSeconds.map((ms) => 6 * ms)));
  expect(listWorse(compared.cells[0]!)).toEqual([expect.stringMatching(/^java /)]);
});
