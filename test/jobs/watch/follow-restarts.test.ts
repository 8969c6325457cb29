import { afterEach, expect, test, vi } from 'vitest';
import { followRestarts } from '../../../src/jobs/watch/follow-restarts.ts';

afterEach(() => vi.useRealTimers());

type Step = [second: number, what: 'left' | 'joined', broker: number];

const restart = (second: number, broker: number, takesSeconds = 20): Step[] => [
  [second, 'left', broker],
  [second + takesSeconds, 'joined', broker],
];

/** The command exits at second 0. */
function findEndSecond(steps: Step[]): number {
  vi.useFakeTimers();
  const restarts = followRestarts(3, 300_000);
  const notice = (isDue: (second: number) => boolean): void => {
    for (const [at, what, broker] of steps)
      if (isDue(at)) restarts.notice({ type: 'event', timeNs: 0, kind: 'brokers', what, broker });
  };
  notice((at) => at < 0);
  vi.advanceTimersByTime(1_000);
  const isOver = restarts.expectEnd();
  for (let second = 0; ; second++) {
    notice((at) => at === second);
    if (isOver(15_000)) return second;
    vi.advanceTimersByTime(1_000);
  }
}

test.each<[string, number, Step[]]>([
  ['waits for its own restart', 0, restart(-30, 1)],
  ['restarts no broker', 15, []],
  ['only begins a rolling restart', 220, [...restart(10, 1), ...restart(100, 2), ...restart(200, 3)]],
  ['only begins the restart of one broker', 150, restart(10, 1)],
  ['only begins a slow restart', 330, restart(10, 1, 200)],
  ['only begins a scale-down', 310, [[10, 'left', 3]]],
])('after a command that %s, the change ends at second %i', (_, second, steps) => {
  expect(findEndSecond(steps)).toBe(second);
});

test('brokers are left out only if restarts continue after the command has exited', () => {
  vi.useFakeTimers();
  const restarts = followRestarts(3, 300_000);
  const stop = (broker: number) =>
    restarts.notice({ type: 'event', timeNs: 0, kind: 'brokers', what: 'left', broker });
  stop(1);
  vi.advanceTimersByTime(1_000);
  restarts.expectEnd();
  expect(restarts.countLeftOut()).toBe(0);
  stop(2);
  expect(restarts.countLeftOut()).toBe(1);
});
