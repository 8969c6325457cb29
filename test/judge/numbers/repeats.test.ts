import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  computeSpread,
  formatSpread,
  getRecoveryTime,
  groupRepeats,
  sumFindings,
} from '../../../src/judge/numbers/repeats.ts';
import { countOutcomes } from '../../../src/judge/verdicts/outcomes.ts';
import { getLongestOutage, type MeasuredTime } from '../../../src/model/history/measures/outages.ts';
import { literalResult, literalRun } from '../literal-results.ts';

const ended = (...lengths: number[]): MeasuredTime[] => lengths.map((ms) => ({ ms, ongoing: false }));
const ongoing = (ms: number): MeasuredTime => ({ ms, ongoing: true });
const text = (...measured: (MeasuredTime | null)[]) => formatSpread(computeSpread(measured), 'no gap');

describe('repeats', () => {
  test('have the same experiment, mode, version and settings', () => {
    const set = ['broker:broker.session.timeout.ms=4000'];
    const results = [
      literalResult({ index: 0 }),
      literalResult({ index: 1, mode: 'zk' }),
      literalResult({ index: 2, n: 2, set: [] }),
      literalResult({ index: 3, set }),
      literalResult({ index: 4, n: 2, set }),
      literalResult({ index: 5, kafkaVersion: '4.3.1' }),
      literalResult({ index: 6, experiment: 'stop-leader' }),
    ];
    const places = groupRepeats(results).map((each) => each.map(({ index }) => index));
    expect(places).toEqual([[0, 2], [1], [3, 4], [5], [6]]);
  });

  test('are counted by outcome, worst first', () => {
    const outcomes = ['passed', 'failed', 'passed', 'not run', 'inconclusive'] as const;
    expect(countOutcomes(outcomes.map((outcome) => ({ outcome })))).toEqual([
      ...[{ outcome: 'failed', times: 1 }],
      ...[{ outcome: 'inconclusive', times: 1 }],
      ...[{ outcome: 'not run', times: 1 }],
      ...[{ outcome: 'passed', times: 2 }],
    ]);
  });

  test('add up their findings, which are unknown if nothing was found and one run does not know', () => {
    expect(sumFindings([])).toEqual({});
    expect(
      sumFindings([
        { lost: 1, undelivered: null, phantom: null },
        { lost: 2, undelivered: 0, phantom: 4 },
      ]),
    ).toEqual({ lost: 3, undelivered: null, phantom: 4 });
  });
});

describe('times of several runs', () => {
  test('are shown as a median with its interval', () => {
    expect(text(...ended(8_600, 8_400, 8_100, 8_300, 8_450))).toBe('8.4 s (8.1 to 8.6 s, 5 runs)');
    expect(text(...ended(800, 900, 950))).toBe('900 ms (800 to 950 ms, 3 runs)');
    expect(text(...ended(900, 1_200, 2_000))).toBe('1.2 s (900 ms to 2.0 s, 3 runs)');
    // With nine values the interval can leave out the ends.
    expect(text(...ended(1, 2, 3, 4, 5, 6, 7, 8, 900))).toBe('5 ms (2 to 8 ms, 9 runs)');
  });

  test('have no interval if all are equal, or there is only one', () => {
    expect(text(...ended(8_400, 8_400))).toBe('8.4 s (2 runs)');
    expect(text(...ended(8_400))).toBe('8.4 s (1 run)');
    expect(text(...ended(0, 0, 0))).toBe('no gap (3 runs)');
    expect(text(...ended(0, 0, 300))).toBe('no gap (0 to 300 ms, 3 runs)');
  });

  test('ignore unknown values', () => {
    expect(text(null, ...ended(8_000), null)).toBe('8.0 s (1 run)');
    expect(text(null)).toBe('–');
    expect(text()).toBe('–');
  });

  test('are lower bounds from the shortest ongoing outage on', () => {
    expect(text(...ended(8_000, 9_000), ongoing(60_000))).toBe('9.0 s (8.0 to ≥ 60.0 s, 3 runs)');
    expect(text(...ended(8_000, 90_000), ongoing(60_000))).toBe('≥ 60.0 s (8.0 to ≥ 90.0 s, 3 runs)');
    expect(text(ongoing(60_000), ongoing(60_000))).toBe('≥ 60.0 s (2 runs)');
  });

  test('sort events that never came last', () => {
    expect(text(...ended(16_000, Infinity, 17_000))).toBe('17.0 s (16.0 s to not seen, 3 runs)');
    expect(text(...ended(Infinity, Infinity))).toBe('not seen (2 runs)');
    expect(formatSpread(computeSpread(ended(Infinity)))).toBe('not seen (1 run)');
  });

  test('are ongoing from the first ongoing value on', async () => {
    const lengths = fc.record({ ms: fc.nat(20), ongoing: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(lengths, { minLength: 1, maxLength: 9 }), (measured) => {
        const { median, from, to } = computeSpread(measured)!;
        for (const { ms, ongoing } of [from, to]) {
          expect(ongoing).toBe(measured.some((each) => each.ongoing && each.ms <= ms));
        }
        // A median that is not ongoing does not depend on the true length of ongoing outages.
        if (median.ongoing) return;
        const atWorst = measured.map(({ ms, ongoing }) => ({ ms: ongoing ? Infinity : ms, ongoing }));
        expect(computeSpread(atWorst)!.median.ms).toBe(median.ms);
      }),
    );
  });

  test('have an ongoing median if one of the two middle values is', () => {
    expect(text({ ms: 8_000, ongoing: false }, ongoing(60_000))).toBe('≥ 34.0 s (8.0 to ≥ 60.0 s, 2 runs)');
  });
});

describe('of one run', () => {
  test('the longest outage is ongoing if any outage is', () => {
    const { produce } = literalRun({}, 9_200);
    expect(getLongestOutage(produce)).toEqual({ ms: 9_200, ongoing: false });
    const [first] = produce.partitions;
    const windows = [{ ...first!.windows[0]!, ongoing: true }];
    expect(getLongestOutage({ ...produce, partitions: [{ ...first!, windows }] })).toEqual(ongoing(9_200));
    expect(getLongestOutage({ ...produce, longestMs: null })).toBeNull();
  });

  test('a missing recovery step took infinitely long, or was not needed', () => {
    const { recovery } = literalRun();
    expect(getRecoveryTime({ recovery }, 'fullIsrMs')).toEqual({ ms: 16_300, ongoing: false });
    expect(getRecoveryTime({ recovery: { ...recovery, fullIsrMs: null } }, 'fullIsrMs')).toEqual(
      ended(Infinity)[0],
    );
    expect(getRecoveryTime({ recovery: { ...recovery, electedMs: null } }, 'electedMs')).toBeNull();
    const unavailable = { ...recovery, electedMs: null, firstAckMs: null };
    expect(getRecoveryTime({ recovery: unavailable }, 'electedMs')).toEqual(ended(Infinity)[0]);
  });
});
