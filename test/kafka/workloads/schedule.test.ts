import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startSchedule } from '../../../src/kafka/workloads/schedule.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function start(options: { lanes?: number; checkEveryMs?: number }, onTurn = () => {}) {
  const beganMs = performance.now();
  const stall = { ms: 0 };
  const clock = {
    startedAt: new Date(),
    now: () => (performance.now() - beganMs + stall.ms) * 1e6,
    at: () => 0,
  };
  const turns: string[] = [];
  const schedule = startSchedule(clock, {
    ...options,
    intervalMs: 100,
    onDue(scheduledNs, lane) {
      turns.push(`${lane}: due ${scheduledNs / 1e6}, run ${clock.now() / 1e6}`);
      onTurn();
    },
  });
  return { schedule, turns, stall };
}

test('lanes take turns within an interval, also after it has changed', () => {
  const { schedule, turns } = start({ lanes: 2 });
  vi.advanceTimersByTime(100);
  expect(turns.splice(0)).toEqual(['0: due 0, run 0', '1: due 50, run 50', '0: due 100, run 100']);
  vi.advanceTimersByTime(40);
  schedule.changeInterval(200);
  vi.advanceTimersByTime(200);
  expect(turns).toEqual(['0: due 140, run 150', '1: due 240, run 240', '0: due 340, run 340']);
});

test('work that a stall has delayed follows at once, with the times at which it was due', () => {
  const { turns, stall } = start({});
  stall.ms = 150;
  vi.advanceTimersByTime(150);
  expect(turns).toEqual([
    '0: due 0, run 0',
    '0: due 100, run 250',
    '0: due 200, run 250',
    '0: due 300, run 300',
  ]);
});

test('with fixed checks, work waits for the next check', () => {
  const { turns } = start({ checkEveryMs: 30 });
  vi.advanceTimersByTime(120);
  expect(turns).toEqual(['0: due 0, run 30', '0: due 100, run 120']);
});

test.each([{}, { checkEveryMs: 30 }])('nothing follows a stop, even if more is due: %j', (options) => {
  let stop = () => {};
  const { schedule, turns, stall } = start(options, () => stop());
  stop = schedule.stop;
  turns.length = 0;
  stall.ms = 1_000;
  vi.advanceTimersByTime(500);
  expect(turns).toHaveLength(1);
  expect(vi.getTimerCount()).toBe(0);
});
