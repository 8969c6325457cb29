/** The gate on real runs. */

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compareFolders, listWorse } from '../../../../src/judge/analysis/compare/compare.ts';
import { advanceBaseline } from '../../../../src/judge/analysis/gate/baseline.ts';
import { getGateOutcome } from '../../../../src/judge/analysis/gate/gate.ts';
import { emptyBaseline } from '../../../../src/judge/analysis/gate/read-baseline.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import type { Result, Results } from '../../../../src/judge/formats/suite-json.ts';
import { getValue } from '../../../../src/judge/numbers/measures.ts';
import { listMetrics } from '../../../../src/judge/numbers/metrics.ts';
import { readResults } from '../../../../src/judge/storage/read-results.ts';
import { isTooSlowForBaseline } from '../../../../src/judge/verdicts/outcomes.ts';
import { listWorsened } from '../../../../src/reports/compare/worsened.ts';
import { withValue } from './worsen.ts';

const read = (name: string) => readResults(join(import.meta.dirname, '../../../../results/reference', name));
const [fresh, shared] = [read('shared-clusters/fresh'), read('shared-clusters/shared')];
const only = (...results: Result[]): Results => ({ ...fresh, results });

function judge(base: Results, head: Results) {
  const compared = compareFolders(base, head);
  return { outcome: getGateOutcome(compared), text: listWorsened(compared).join('\n') };
}

test('neither of two unchanged nights is worse, although experiments damage records on purpose', () => {
  // Two experiments of the shared clusters stayed inconclusive.
  expect([judge(fresh, shared).outcome, judge(shared, fresh).outcome]).toEqual(['inconclusive', 'passed']);
});

test('none of five unchanged nights of the shop is worse than the night before', () => {
  const nights = [1, 2, 3, 4, 5].map((night) => read(`teams/shop/nights/${night}`));
  const outcomes = nights.slice(1).map((night, before) => judge(nights[before]!, night).outcome);
  expect(outcomes).toEqual(['passed', 'passed', 'passed', 'passed']);
});

test('an experiment that is better than in the red night is not also said to lack a baseline', () => {
  const red = advanceBaseline(emptyBaseline, { ...read('teams/shop/red'), isGated: true });
  const { text } = judge(red, read('teams/shop/green'));
  expect(text).toMatch(/Better: broker-hangs/);
  expect(text).not.toMatch(/No baseline yet.*broker-hangs/);
});

test('a service may wait for a silent broker twice, but not three times', () => {
  const [first, third] = [read('teams/shop/unchanged/1'), read('teams/shop/unchanged/3')];
  expect(judge(first, third).outcome).toBe('passed');
  const select = ({ results }: Results) =>
    results.filter(({ experiment }) => experiment === 'broker-is-cut-off');
  const longer = select(third).map((each) => ({
    ...each,
    run: withValue(each.run!, 'service.slowestMs', 29_000),
  }));
  expect(judge(only(...select(first)), only(...longer)).outcome).toBe('failed');
});

test('a doubled session timeout is worse, with both numbers and the setting', () => {
  const runs = read('broker-session-timeout').results.filter(
    ({ experiment }) => experiment === 'kill-leader',
  );
  const at = (ms: number) => runs.filter(({ set }) => set!.some((each) => each.endsWith(`timeout.ms=${ms}`)));
  const { outcome, text } = judge(only(...at(9_000)), only(...at(18_000)));
  expect(outcome).toBe('failed');
  expect(text).toMatch(/17.1 to 17.6 s.* 8.6 s/);
  expect(text).toContain('broker.session.timeout.ms 9000 -> 18000');
  expect(judge(only(at(9_000)[0]!), only(at(18_000)[0]!)).outcome).toBe('failed');
});

test('the spread of a ZooKeeper session is no regression, and a doubled session is', () => {
  const runs = read('zookeeper-session-timeout').results.filter(
    ({ experiment }) => experiment === 'kill-leader',
  );
  const at = (ms: number) => runs.filter(({ set }) => set!.some((each) => each.endsWith(`timeout.ms=${ms}`)));
  const judgeEach = (before: Result[], now: Result[]) =>
    before.flatMap((base) => now.map((head) => judge(only(base), only(head)).outcome));
  // These outages lasted 17.7 to 20.3 s.
  expect(judgeEach(at(18_000), at(18_000))).toEqual(Array(9).fill('passed'));
  expect(judge(only(...at(6_000)), only(...at(12_000))).outcome).toBe('failed');
});

test('a service that had duplicates is worse when it loses orders', () => {
  const failed = read('pipelines').results.find(({ run }) => run!.service!.lost === 0)!;
  const run: Run = {
    ...failed.run!,
    outcome: 'failed',
    service: { ...failed.run!.service!, expect: 'exactly-once', duplicated: 2 },
    expectations: [
      { name: 'once', measure: 'service.violations', bound: '= 0', measured: 2, outcome: 'failed' },
    ],
  };
  const [before, now] = [run, withValue(run, 'service.lost', 42)].map((run) => only({ ...failed, run }));
  expect(judge(before!, before!).outcome).toBe('passed');
  expect(judge(before!, now!).outcome).toBe('failed');
  expect(compareFolders(before!, now!).cells[0]!.brokenGuarantees).toMatchObject([
    { measure: 'service.lost', head: { count: 42 } },
  ]);
});

test('a night that broke off after two runs is undecided', () => {
  const done = fresh.results.slice(0, 2);
  const rest = fresh.results.slice(2).map(({ run: _, ...each }): Result => ({ ...each, outcome: 'not run' }));
  expect(judge(fresh, only(...done, ...rest)).outcome).toBe('inconclusive');
  expect(judge(fresh, only(...done)).outcome).toBe('inconclusive');
});

describe('every declared outage and guarantee turns the gate red when it gets worse:', () => {
  const stored = ['clients', 'machines', 'groups', 'load', 'upgrade'].flatMap((name) => read(name).results);
  const usable = [...stored, ...fresh.results].filter(
    ({ run }) => run?.outcome === 'passed' && !isTooSlowForBaseline(run),
  );
  // No stored run has a health check, a check function, or the user's own topics on a quiet machine.
  const base = usable.find(({ run }) => run!.service !== null)!;
  const { produce: serviceHealth, service } = base.run!;
  const strict = { ...service!, expect: 'exactly-once', duplicated: 0, aborted: 0, problems: [] };
  const own = {
    ...base,
    run: { ...base.run!, serviceHealth, service: strict, otherTopics: { affected: [] } },
  };
  const cases = [...usable, own as unknown as Result].flatMap((result) =>
    listMetrics(result.run!)
      .filter(({ role, measure }) => role !== undefined && getValue(result.run!, measure) !== null)
      .map((metric) => ({ ...metric, result })),
  );
  const firsts = Array.from(Map.groupBy(cases, ({ measure }) => measure).values(), ([first]) => first!);

  test('the runs cover all participants', () => {
    expect([...new Set(firsts.map(({ measure }) => measure.split('.')[0]))].sort().join(' ')).toBe(
      'admin clients consume groups load newClients produce recovery safety service serviceHealth topics zones',
    );
  });

  test.each(firsts)('$measure', ({ measure, label, role, chanceMs = 0, result }) => {
    const usual = getValue(result.run!, measure)!;
    const value = role === 'guarantee' ? usual + 1 : 3 * usual + 10_000 + chanceMs;
    // Without expectations, only the declaration can make the gate notice it.
    const run = { ...withValue(result.run!, measure, value), expectations: [] };
    const compared = compareFolders(only(result), only({ ...result, run }));
    // An outage that is stretched beyond the healing lengthens the recovery too.
    expect(listWorse(compared.cells[0]!).filter((each) => each === label || each !== 'recovery')).toEqual([
      label,
    ]);
    expect(getGateOutcome(compared)).toBe('failed');
  });
});

test('the writes of @platformatic/kafka vary by chance only if the leader does not respond', () => {
  const { results } = read('clients');
  const getChanceMs = (name: string) =>
    listMetrics(results.find(({ experiment }) => experiment === name)!.run!).find(
      ({ measure }) => measure === 'clients.platformatic.produce.longestMs',
    )!.chanceMs;
  expect(['kill-leader', 'frozen-leader'].map(getChanceMs)).toEqual([undefined, 30_000]);
});
