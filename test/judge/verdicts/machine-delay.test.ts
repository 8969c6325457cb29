/** Runs beside two busy loops: the CPUs are saturated from the first second to the last. */
import { describe, expect, test } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Measure } from '../../../src/judge/numbers/measures.ts';
import { decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { shopRun } from '../../features/service/shop-runs.ts';
import { literalRun } from '../literal-results.ts';

/** @param writeMs how long the slowest writes took before the fault */
function saturate(run: Run, writeMs: number, busy = { fromMs: 0, toMs: 600_000 }): Run {
  const latency = { count: 100, p50: 10, p99: writeMs, max: writeMs };
  const processors = { busy: 1, stolen: 0, busyPeriods: [busy] };
  return {
    ...run,
    latencyMs: { before: latency, during: latency, after: latency },
    harness: { ...run.harness, stalls: [], processors },
  };
}

/** @returns the outcome, or the kind of the doubt */
function judge(run: Run, measure: Measure, atMost: number): string {
  const { outcome, doubt } = judgeExpectations([{ name: 'it', measure, atMost }], run)[0]!;
  return doubt?.kind ?? outcome;
}

test.each([
  [16_000, 100, 'failed'],
  [12_500, 100, 'saturated'],
  [16_000, 900, 'saturated'],
  [40_000, 900, 'failed'],
  [11_000, 900, 'passed'],
])('an outage of %d ms against a limit of 12 s, while writes take %d ms: %s', (ms, writeMs, expected) => {
  expect(judge(saturate(literalRun({}, ms), writeMs), 'produce.longestMs', 12_000)).toBe(expected);
});

test.each([
  [14_000, 'noise'],
  [40_000, 'failed'],
])('after a pause of 1.2 s before the fault, an outage of %d ms is %s', (ms, expected) => {
  const run = saturate(literalRun({}, ms), 100);
  const noiseBeforeFault = [{ fromMs: 0, toMs: 1_200, atLeastMs: 900, atMostMs: 1_200, ongoing: false }];
  expect(judge({ ...run, harness: { ...run.harness, noiseBeforeFault } }, 'produce.longestMs', 12_000)).toBe(
    expected,
  );
});

test('the verdict names the reason, and what to do', () => {
  const run = saturate(literalRun({}, 12_500), 100);
  const expectations = judgeExpectations([{ name: 'it', measure: 'produce.longestMs', atMost: 12_000 }], run);
  expect(expectations[0]!.doubt).toEqual({ kind: 'saturated', hiddenMs: 800 });
  expect(decideRun({ ...run, expectations }).decision).toMatchObject({
    verdict: 'inconclusive',
    reasons: [expect.stringMatching(/12\.5 s.*saturated/)],
    advice: ['Repeat the run on a less busy machine.'],
  });
});

describe("on a machine that explains any delay, a client's own timeout", () => {
  const waitFor = (experiment: string, settings: Record<string, string>): Run => {
    const run = literalRun({ experiment });
    const waiting = literalRun({}, 16_400).produce;
    const applications = [{ client: 'java', intervalMs: 100, acks: 'all' as const, reads: true }];
    return saturate(
      {
        ...run,
        workload: { ...run.workload, applications, clientSettings: settings },
        objectives: { maxOutageMs: 12_000, limits: {}, clients: ['java'], forcesOutage: false, accepted: [] },
        groups: { java: waiting },
      },
      5_000,
    );
  };

  test.each([
    ['broker-hangs', { 'request.timeout.ms': '16000' }, 'failed'],
    ['client-crashes', { 'session.timeout.ms': '16000' }, 'failed'],
    // The timeout is within the limit, did not expire, or is not needed after a crash.
    ['broker-hangs', { 'request.timeout.ms': '8000' }, 'saturated'],
    ['broker-hangs', { 'request.timeout.ms': '30000' }, 'saturated'],
    ['broker-crashes', { 'request.timeout.ms': '16000' }, 'saturated'],
  ])('in %s with %j: %s', (experiment, settings, expected) => {
    expect(judge(waitFor(experiment, settings), 'groups.java.longestMs', 12_000)).toBe(expected);
  });
});

describe('a service with a limit of 30 s', () => {
  const delay = (silenceMs: number, slowestMs: number): Run =>
    shopRun('disk-is-slow', {
      silenceMs,
      slowestMs,
      silenceFromMs: 10_000,
      slowestFromMs: 10_000,
      restarts: 0,
    });

  test('may fall behind while the CPUs are saturated, but not at other times', () => {
    const behind = delay(8_000, 110_000);
    expect(judge(saturate(behind, 100), 'service.slowestMs', 30_000)).toBe('slow-service');
    const later = { fromMs: 120_000, toMs: 600_000 };
    expect(judge(saturate(behind, 100, later), 'service.slowestMs', 30_000)).toBe('failed');
  });

  test('may not stop', () => {
    const stopped = saturate(delay(40_000, 41_000), 100);
    expect(judge(stopped, 'service.silenceMs', 30_000)).toBe('failed');
    expect(judge(stopped, 'service.slowestMs', 30_000)).toBe('failed');
  });
});
