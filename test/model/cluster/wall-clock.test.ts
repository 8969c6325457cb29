import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WallClock } from '../../../src/model/cluster/wall-clock.ts';
import { startClock } from '../../../src/model/history/clock.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const tickMs = 10;
const readEveryMs = 250;
const stepEveryMs = 3_000;

const situations = fc.record({
  aheadMs: fc.constantFrom(0, 3_000, -3_600_000),
  drift: fc.constantFrom(0, 0.001, -0.013),
  /** Until a line arrives. */
  delayMs: fc.constantFrom(0, 20, 300, 2_000),
  steps: fc.array(
    fc.record({
      of: fc.constantFrom('engine', 'own', 'both'),
      stepMs: fc.constantFrom(-1_400, -400, -100, 100, 400, 1_400),
      tick: fc.nat(readEveryMs / tickMs),
    }),
    { maxLength: 4 },
  ),
});
type Situation = typeof situations extends fc.Arbitrary<infer Value> ? Value : never;

/** Writes a line at every tick. @returns when each line was written, and the error of its converted time */
function simulate({ aheadMs, drift, delayMs, steps: planned }: Situation) {
  const steps = planned.map((step, i) => ({ ...step, atMs: (i + 1) * stepEveryMs + step.tick * tickMs }));
  const ofEngine = steps.filter(({ of }) => of !== 'own');
  const beganMs = performance.now();
  const run = startClock();
  const getTimestampMs = (ms: number) =>
    ofEngine.reduce(
      (sum, { atMs, stepMs }) => (atMs <= ms ? sum + stepMs : sum),
      Math.floor(run.startedAt.getTime() + aheadMs + ms * (1 + drift)),
    );
  const clock = new WallClock('the engine');
  const lines: { writtenMs: number; errorMs: number }[] = [];
  for (let nowMs = 0; nowMs < (steps.length + 2) * stepEveryMs; nowMs += tickMs) {
    for (const { of, atMs, stepMs } of steps)
      if (atMs === nowMs && of !== 'engine') vi.setSystemTime(Date.now() + stepMs);
    if (nowMs % readEveryMs === 0) clock.addReading(getTimestampMs(nowMs), performance.now() - 2);
    const writtenMs = nowMs - delayMs;
    const convertedMs = run.at(clock.toSteadyMs(getTimestampMs(writtenMs))) / 1e6;
    if (writtenMs >= 0) lines.push({ writtenMs, errorMs: convertedMs - writtenMs });
    vi.advanceTimersByTime(tickMs);
  }
  return { lines, steps, ofEngine, clock, beganMs };
}

const check = (verify: (situation: Situation) => void) =>
  fc.assert(fc.property(situations, verify), { numRuns: 150 });

/** The resolution, the round trip, and the drift between two readings. */
const toleranceMs = 12;

test('a converted time is wrong only near a step, by at most that step, and never after its arrival', () =>
  check((situation) => {
    const { lines, steps } = simulate(situation);
    const wrong = lines.filter(({ writtenMs, errorMs }) => {
      const nearMs = steps
        .filter(
          ({ atMs, stepMs }) =>
            Math.abs(writtenMs - atMs) <= Math.abs(stepMs) + readEveryMs + toleranceMs ||
            (atMs > writtenMs && atMs <= writtenMs + situation.delayMs),
        )
        .map(({ stepMs }) => Math.abs(stepMs) * (1 + Math.abs(situation.drift)));
      return errorMs > situation.delayMs || Math.abs(errorMs) > Math.max(0, ...nearMs) + toleranceMs;
    });
    expect(wrong).toEqual([]);
  }));

test('with a shared clock, lines that arrive promptly get their exact time, however it steps', () =>
  check(({ steps }) => {
    const shared = steps.map((step) => ({ ...step, of: 'both' as const }));
    const { lines } = simulate({ aheadMs: 0, drift: 0, delayMs: 20, steps: shared });
    expect(lines.filter(({ errorMs }) => errorMs !== 0)).toEqual([]);
  }));

test('finds each step of the engine, with its size and its time', () =>
  check((situation) => {
    const { ofEngine, clock, beganMs } = simulate(situation);
    const found = clock.listSteps().filter(({ stepMs }) => Math.abs(stepMs) > 50);
    expect(found).toHaveLength(ofEngine.length);
    for (const [i, { atMs, stepMs }] of ofEngine.entries()) {
      expect(Math.abs(found[i]!.stepMs - stepMs)).toBeLessThanOrEqual(toleranceMs);
      expect(found[i]!.fromMs).toBeLessThanOrEqual(beganMs + atMs);
      expect(found[i]!.toMs).toBeGreaterThanOrEqual(beganMs + atMs);
    }
  }));

test('a slow response neither invents a step nor moves one', () => {
  const clock = new WallClock('the engine');
  const read = (aheadMs: number, waitMs: number) => {
    const askedMs = performance.now();
    vi.advanceTimersByTime(waitMs);
    clock.addReading(Date.now() + aheadMs, askedMs);
  };
  const beganMs = performance.now();
  read(0, 0);
  read(0, 5_000);
  expect(clock.listSteps()).toEqual([]);
  read(-400, 1_000);
  read(-400, 0);
  expect(clock.listSteps()).toEqual([{ stepMs: -400, fromMs: beganMs, toMs: beganMs + 6_000 }]);
});
