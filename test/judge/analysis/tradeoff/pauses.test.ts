import { describe, expect, test } from 'vitest';
import { analyzeTradeoff, type Limits } from '../../../../src/judge/analysis/tradeoff/recommend.ts';
import { readSilences } from '../../../../src/judge/analysis/tradeoff/silences.ts';
import type { Run } from '../../../../src/judge/formats/run-json.ts';
import { lossTable } from '../../../../src/reports/tradeoff/pauses.ts';
import { describeRecommendation } from '../../../../src/reports/tradeoff/sentences.ts';
import { literalRun } from '../../literal-results.ts';
import { speedRun, steadyRun, sweepOf } from './literal-sweep.ts';

const setting = 'controller:broker.session.timeout.ms';
const pausesMs = [1_200, 5_200, 10_200];

/** A pause every 20 s. One that is longer than `electsAfterMs` costs an election, which ends the outage. */
function pausing(electsAfterMs: number): Pick<Run, 'faults' | 'produce'> {
  const { faults, produce } = literalRun();
  const windows = pausesMs.map((ms, i) => {
    const [fromMs, lengthMs] = [20_000 * i + 950, Math.min(ms, electsAfterMs)];
    return { fromMs, toMs: fromMs + lengthMs, atLeastMs: lengthMs, atMostMs: lengthMs, ongoing: false };
  });
  return {
    faults: pausesMs.map((ms, i) => ({
      ...faults[0]!,
      kind: 'pause',
      injectedAtMs: 20_000 * i + 1_000,
      healedAtMs: 20_000 * i + 1_000 + ms,
      leaderChanges: ms > electsAfterMs ? 7 : 0,
    })),
    produce: { ...produce, partitions: [{ ...produce.partitions[0]!, windows }] },
  };
}

function analyze(limits: Limits, timeouts = [3_000, 6_000, 9_000, 18_000]) {
  const results = timeouts.flatMap((ms) =>
    [1, 2, 3].flatMap((n) => [
      speedRun([`${setting}=${ms}`], n, ms / 1_000 - n / 10),
      steadyRun([`${setting}=${ms}`], n, 0, {}, pausing(ms)),
    ]),
  );
  const suite = sweepOf(results, {
    axes: [{ setting, values: timeouts.map(String) }],
    defaults: [`${setting}=9000`],
  });
  return analyzeTradeoff(suite, suite.sweep!, limits);
}

const describeFor = (...args: Parameters<typeof analyze>) =>
  describeRecommendation(analyze(...args)).join(' ');

describe('the silences of a run', () => {
  test('each have their own outage, although it begins with the last write before them', () => {
    const silences = readSilences(literalRun(pausing(6_000)));
    expect(silences.map(({ outage, hasElection }) => [outage.ms, hasElection])).toEqual([
      [1_200, false],
      [5_200, false],
      [6_000, true],
    ]);
  });

  test('are unknown in a run that did not count the leaders of each fault', () => {
    const { faults, produce } = pausing(6_000);
    expect(
      readSilences(literalRun({ produce, faults: faults.map(({ leaderChanges: _, ...old }) => old) })),
    ).toEqual([]);
  });

  test('count once, however many partitions got a new leader', () => {
    expect(analyze({}).points.map(({ falseFailovers }) => falseFailovers?.value)).toEqual([2, 1, 1, 0]);
  });
});

describe('the timeout for a team', () => {
  test.each([
    [500, 3_000],
    [1_100, 6_000],
    [10_000, 9_000],
    [60_000, 9_000],
    [undefined, 9_000],
  ])('whose brokers pause for %s ms is %i', (longestPauseMs, timeout) => {
    expect(analyze({ longestPauseMs }).recommendation).toMatchObject({
      point: { settings: [{ value: `${timeout}` }] },
    });
  });

  test('is not one that only had no election because no pause began just before a heartbeat', () => {
    expect(lossTable(analyze({}))!.rows[2]).toEqual([
      expect.stringContaining('5.2 s'),
      '3.0 s (3/3)',
      '5.2 s',
      '5.2 s',
      '5.2 s',
    ]);
    expect(describeFor({ longestPauseMs: 5_000 })).toContain('timeout.ms=9000');
  });

  test('is never longer than the default to avoid an election, and the reader learns why', () => {
    expect(describeFor({ longestPauseMs: 10_000 })).toContain(
      'With 18000, writes would be unavailable for 17.8 s instead of 8.8 s after kill-leader, and for 10.2 s instead of 9.0 s during a pause of 10.2 s.',
    );
  });

  test('names the measured pause that stands for that of the team', () => {
    expect(describeFor({ longestPauseMs: 2_000 })).toContain(
      'did not test a pause of 2.0 s, so the next longer pause (5.2 s',
    );
    expect(describeFor({ longestPauseMs: 5_000 })).not.toContain('next longer');
  });

  test('names the values that its limits leave out', () => {
    expect(describeFor({ maxOutageMs: 6_000 })).toMatch(
      /Your limits exclude 9000 \(an outage of [\d.]+ s\), 18000 \(/,
    );
  });

  test('says that longer pauses were not measured', () => {
    expect(describeFor({ longestPauseMs: 60_000 })).toContain(
      'the longest measured pause (10.2 s) already triggered one',
    );
  });

  test('keeps the limit of the outage in its pauses, too', () => {
    expect(describeFor({ maxOutageMs: 8_950 })).toContain('timeout.ms=9000');
    expect(describeFor({ maxOutageMs: 8_950, longestPauseMs: 10_000 })).toContain('timeout.ms=6000');
  });

  test('is the most tolerant one if the default was not measured and every value costs an election', () => {
    expect(describeFor({ longestPauseMs: 10_000 }, [3_000, 6_000])).toContain('timeout.ms=6000');
  });

  test('comes with more frequent heartbeats if one lost heartbeat would end the session', () => {
    expect(describeFor({ longestPauseMs: 500 })).toContain('broker.heartbeat.interval.ms=1000');
    expect(describeFor({ longestPauseMs: 3_000 })).not.toContain('broker.heartbeat.interval.ms');
  });
});
