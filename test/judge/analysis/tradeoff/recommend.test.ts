import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CompletePoint } from '../../../../src/judge/analysis/tradeoff/points.ts';
import {
  analyzeTradeoff,
  dominates,
  type Limits,
  paretoFront,
} from '../../../../src/judge/analysis/tradeoff/recommend.ts';
import { describeRecommendation, describeSweep } from '../../../../src/reports/tradeoff/sentences.ts';
import { tradeoffTable } from '../../../../src/reports/tradeoff/tables.ts';
import { at, measured, pointOf, speedRun, sweepOf, timeoutStudy } from './literal-sweep.ts';

type Numbers = [outages: number[], failovers: number[]];

const tradeoff = (limits: Limits = {}, results = timeoutStudy()) =>
  analyzeTradeoff(results, results.sweep!, limits);
const study = (points: Record<string, Numbers>, sweep: Parameters<typeof sweepOf>[1] = {}) => {
  const axes = [{ setting: 'broker:zookeeper.session.timeout.ms', values: Object.keys(points) }];
  const runs = Object.entries(points).flatMap(([timeout, numbers]) => pointOf(at(timeout), numbers));
  return sweepOf(runs, { axes, ...sweep });
};
const texts = (...parameters: Parameters<typeof tradeoff>) => describeRecommendation(tradeoff(...parameters));
/** The recommended value and the reason for it, or why there is none. */
function choose(...parameters: Parameters<typeof tradeoff>): string {
  const { recommendation: found } = tradeoff(...parameters);
  return found.kind === 'recommended' ? `${found.point.settings[0]!.value} ${found.reason}` : found.kind;
}

describe('the recommendation', () => {
  it('is the shortest outage without false failovers', () => {
    expect(choose()).toBe('18000 shortest');
  });

  it('names the alternatives (wording)', () => {
    expect(texts()).toEqual([
      "Recommended: zookeeper.session.timeout.ms=18000 (Kafka's default). It is the only setting with no false failover. Its outage lasts 15.5 s (15.0 to 16.4 s).",
      'Other settings have shorter outages: 6000 has an outage of 5.5 s and 2 false failovers per round; 12000 has an outage of 10.5 s and 0.4 false failovers per round; 15000 has an outage of 13.0 s and 0.2 false failovers per round. The best choice depends on how long your brokers pause. To choose by the longest outage that you accept, use "recommend --max-outage".',
      'The recommended setting had no false failover in 5 rounds. Still, the probability of a false failover in a round may be up to 45 % (95 % confidence). A round is one run of each experiment in which no node dies.',
    ]);
  });

  it('is the shortest outage with the fewest false failovers if every setting has some', () => {
    const { 18000: _, ...rest } = measured;
    expect(choose({}, study(rest))).toBe('15000 shortest');
  });

  it('meets the limits', () => {
    expect(choose({ maxOutageMs: 14_000, maxFalseFailovers: 0.5 })).toBe('12000 shortest');
  });

  it('is compared with the default (wording)', () => {
    expect(texts({ maxOutageMs: 14_000, maxFalseFailovers: 0.5 })).toEqual([
      'Recommended: zookeeper.session.timeout.ms=12000. It has the shortest outage of the settings with at most 0.5 false failovers per round and an outage of at most 14.0 s: 10.5 s (10.1 to 11.2 s).',
      "Compared with Kafka's default (18000): outage 5.0 s shorter (4.1 to 5.9 s); false failovers per round 0.4 higher (0 to 0.8, inconclusive).",
      expect.stringMatching(/^There are no lines to paste, /),
    ]);
    expect(texts({ maxOutageMs: 6_000, maxFalseFailovers: 2 })[1]).toBe(
      "Compared with Kafka's default (18000): outage 10.0 s shorter (9.3 to 10.9 s); false failovers per round 2 higher (1.4 to 2.6).",
    );
  });

  it('has inconclusive differences with fewer than five runs', () => {
    const [outages, failovers] = measured[12000]!;
    const few = study({ ...measured, 12000: [outages.slice(0, 4), failovers] });
    expect(tradeoff({ maxFalseFailovers: 0.5 }, few).recommendation).toMatchObject({
      comparedWithDefault: { outageMs: { isConclusive: false }, falseFailovers: { isConclusive: false } },
    });
  });

  it('is the default if its outage is not clearly longer than the shortest', () => {
    const alike = study({
      17000: [
        [15, 14.8, 15.1, 15.9, 15.3],
        [0, 0, 0, 0, 0],
      ],
      18000: measured[18000]!,
    });
    expect(choose({}, alike)).toBe('18000 default');
  });

  const near: Numbers = [
    [10.9, 10.4, 10.6, 11.1, 11.4],
    [0, 0, 0, 0, 1],
  ];

  it('is the steadiest of the settings with similar outages', () => {
    const alike = study({ 12000: measured[12000]!, 13000: near, 18000: measured[18000]! });
    expect(choose({ maxFalseFailovers: 1 }, alike)).toBe('13000 steadier');
  });

  it('is the longer timeout if the settings are equally steady', () => {
    const steady = [0, 0, 0, 0, 0];
    const alike = study({ 9000: [near[0], steady], 10000: [near[0].map((s) => s + 0.2), steady] });
    expect(choose({}, alike)).toBe('10000 longer timeout');
  });

  it("is as steady as Kafka's default, or as steady as the longest acceptable outage allows", () => {
    const [outages] = measured[12000]!;
    const restless = study({ ...measured, 12000: [outages, [1, 1, 1, 1, 1]] }, { defaults: at(12_000) });
    expect(choose({}, restless)).toBe('12000 shortest');
    // All runs count, not only their median of 13 s.
    expect(choose({ maxOutageMs: 13_899 })).toBe('12000 shortest');
    expect(choose({ maxOutageMs: 13_900 })).toBe('15000 shortest');
  });

  it('names the closest settings if none meets the limits (wording)', () => {
    expect(tradeoff({ maxOutageMs: 1_000 }).recommendation.kind).toBe('limits not met');
    expect(texts({ maxOutageMs: 1_000 })).toEqual([
      'No setting meets the limits: an outage of at most 1.0 s. Closest: 6000 (outage up to 5.9 s, 2 false failovers per round).',
    ]);
    expect(texts({ maxOutageMs: 14_000, maxFalseFailovers: 0 })).toEqual([
      'No setting meets the limits: no false failover and an outage of at most 14.0 s. Closest: 18000 (outage up to 16.4 s, no false failover) and 15000 (outage up to 13.9 s, 0.2 false failovers per round).',
    ]);
    expect(texts({ maxOutageMs: 3_000, maxFalseFailovers: 0.5 })).toEqual([
      'No setting meets the limits: at most 0.5 false failovers per round and an outage of at most 3.0 s. Closest: 12000 (outage up to 11.2 s, 0.4 false failovers per round).',
    ]);
  });

  it('never has an ongoing outage if there is a limit', () => {
    const results = study({ 18000: measured[18000]! });
    for (const { experiment, run } of results.results) {
      if (experiment === 'kill-leader') run!.produce.partitions[0]!.windows[0]!.ongoing = true;
    }
    expect(choose({ maxOutageMs: 20_000 }, results)).toBe('limits not met');
  });

  it('can be an ongoing outage if there is no limit', () => {
    const results = study({ 18000: measured[18000]! });
    for (const { experiment, run } of results.results) {
      if (experiment === 'kill-leader') run!.produce.partitions[0]!.windows[0]!.ongoing = true;
    }
    expect(choose({}, results)).toBe('18000 shortest');
    expect(texts({}, results)[0]).toContain('≥ 15.5 s');
  });

  it('prefers an outage that ended to an ongoing one', () => {
    const results = study({ 6000: [measured[6000]![0], [0, 0, 0, 0, 0]], 18000: measured[18000]! });
    for (const { experiment, set, run } of results.results) {
      if (experiment !== 'kill-leader' || set?.[0] !== at(6000)[0]) continue;
      run!.produce.partitions[0]!.windows[0]!.ongoing = true;
    }
    expect(choose({}, results)).toBe('18000 shortest');
    expect(tradeoff({}, results).front).toMatchObject([{ set: at(18_000) }]);
  });

  it('compares the longest of several outages, which is an ongoing one', () => {
    const [outages, failovers] = measured[18000]!;
    const others = outages.map((_, i) => {
      const result = speedRun(at(18_000), i + 1, 3, { experiment: 'leader-pauses' });
      result.run!.produce.partitions[0]!.windows[0]!.ongoing = true;
      return result;
    });
    const results = study({ 18000: [outages, failovers] }, { speed: ['kill-leader', 'leader-pauses'] });
    const both = {
      ...results,
      results: [...results.results, ...others.map((each, i) => ({ ...each, index: 100 + i }))],
    };
    expect(choose({ maxOutageMs: 20_000 }, both)).toBe('limits not met');
    expect(tradeoff({}, both).points[0]!.outage).toMatchObject({
      experiment: 'leader-pauses',
      median: { ms: 3_000, ongoing: true },
    });
  });

  it('needs experiments with and without faults', () => {
    expect(choose({}, timeoutStudy({ steadiness: [] }))).toBe('one side only');
    expect(tradeoff({}, timeoutStudy({ speed: [] })).recommendation).toEqual({
      kind: 'one side only',
      measured: 'steadiness',
    });
    const [outages] = measured[6000]!;
    expect(choose({}, study({ 6000: [outages, []] }))).toBe('nothing measured');
  });

  it('recommends no fault', () => {
    const { sweep, ...results } = timeoutStudy({});
    const axes = [{ setting: 'fault:delayMs', values: ['20', '2000'] }];
    expect(choose({}, { ...results, sweep: { ...sweep!, axes } })).toBe('no settings');
  });

  it('says that the default is unknown (wording)', () => {
    expect(texts({}, timeoutStudy({ defaults: undefined })).at(-1)).toBe(
      "Not compared with Kafka's default: the default value is not recorded in the results of this sweep.",
    );
  });
});

it('names the measures of a sweep if they are not the usual ones (wording)', () => {
  const other = tradeoff({}, timeoutStudy({ alarms: ['produce.fail'], gridSize: 9 }));
  expect(describeSweep(other)).toEqual([
    'The sweep tested a sample of 4 of the 9 possible combinations.',
    'In this sweep, false alarm means produce.fail.',
  ]);
  expect(tradeoffTable(other, 'page').heads[2]).toBe('false alarms per round');
  expect(describeRecommendation(other)[0]).toMatch(
    /shortest outage of the settings with no false alarm: 5\.5 s/,
  );
  expect(describeSweep(tradeoff({}, timeoutStudy()))).toEqual([]);
});

const trade = (outageMs: number, falseFailovers: number) =>
  ({
    outage: { median: { ms: outageMs, ongoing: false } },
    falseFailovers: { value: falseFailovers },
  }) as CompletePoint;

describe('the Pareto front', () => {
  it('has the points that no other dominates, the fastest first', () => {
    const [fast, between, steady] = [trade(5, 2), trade(10, 0.4), trade(15, 0)];
    const all = [steady, trade(11, 0.4), fast, trade(16, 0), between, trade(5, 3)];
    expect(paretoFront(all)).toEqual([fast, between, steady]);
  });

  it('has both of two equal points', () => {
    expect(paretoFront([trade(5, 1), trade(5, 1)])).toHaveLength(2);
    expect(dominates(trade(5, 1), trade(5, 1))).toBe(false);
  });

  // Few values, so that there are many ties.
  const trades = fc.array(fc.tuple(fc.integer({ min: 0, max: 6 }), fc.integer({ min: 0, max: 6 })), {
    minLength: 1,
    maxLength: 20,
  });

  it('dominates every other point', async () => {
    await fc.assert(
      fc.property(trades, (pairs) => {
        const all = pairs.map(([outageMs, falseFailovers]) => trade(outageMs, falseFailovers));
        const front = paretoFront(all);
        expect(front.length).toBeGreaterThan(0);
        for (const point of all) {
          if (front.includes(point)) {
            expect(all.some((other) => dominates(other, point))).toBe(false);
          } else {
            expect(front.some((other) => dominates(other, point))).toBe(true);
          }
        }
      }),
    );
  });

  it('is sorted by outage and by false failovers', async () => {
    await fc.assert(
      fc.property(trades, (pairs) => {
        const front = paretoFront(pairs.map(([outageMs, failovers]) => trade(outageMs, failovers)));
        for (const [i, point] of front.entries()) {
          const next = front[i + 1] ?? point;
          expect(next.outage.median.ms).toBeGreaterThanOrEqual(point.outage.median.ms);
          expect(next.falseFailovers.value).toBeLessThanOrEqual(point.falseFailovers.value);
        }
      }),
    );
  });
});
