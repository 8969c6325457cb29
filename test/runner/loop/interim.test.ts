import { afterEach, expect, test, vi } from 'vitest';
import { startClock } from '../../../src/model/history/clock.ts';
import type { Operation } from '../../../src/model/history/entry.ts';
import { trackInterim } from '../../../src/runner/loop/interim.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';

afterEach(() => {
  vi.useRealTimers();
});

const write = (partition: number, atMs: number, outcome = 'ok') =>
  ({
    type: 'operation',
    kind: 'produce',
    process: 'probe',
    partition,
    outcome,
    completedNs: atMs * 1e6,
  }) as Operation;

test('the successes of one partition do not hide the gap of another', () => {
  const interim = trackInterim(startClock(), vi.fn());
  const writes = [write(0, 0), write(1, 0), write(1, 4_000), write(0, 5_000, 'fail'), write(0, 9_000)];
  for (const each of writes) interim.notice(each);
  expect([interim.takeLongestGapMs(), interim.takeLongestGapMs()]).toEqual([9_000, 0]);
});

test('a client that has stopped delays only one step', async () => {
  useSimulatedTime();
  const clock = { ...startClock(), now: () => performance.now() * 1e6 };
  const interim = trackInterim(clock, vi.fn());
  interim.notice(write(0, performance.now() - 6_000));
  const waitedMs = await Array.fromAsync([1, 2], async () => {
    const beganMs = performance.now();
    await interim.waitForClients(5_000, new AbortController().signal);
    return performance.now() - beganMs;
  });
  expect(waitedMs).toEqual([30_000, 0]);
});
