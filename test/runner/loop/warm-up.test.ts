import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PartitionStatus, Probe } from '../../../src/kafka/workloads/probe.ts';
import { firstIntervalMs, warmUp } from '../../../src/runner/loop/warm-up.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const clock = { startedAt: new Date(), now: () => performance.now() * 1e6, at: () => 0 };

interface Course {
  /**
   * From which interval on the cluster answers in time, and how many seconds after the start at the earliest.
   */
  keepsUpFromMs?: number;
  keepsUpAfterS?: number;
  deliversAfterS?: number;
  movedAfterS?: number;
  isFixed?: boolean;
}

/** Whether the cluster got warm, after how many seconds, and the interval then. */
async function warmed(course: Course, atMostMs = 20_000): Promise<[boolean, number, number]> {
  const { keepsUpFromMs = 20, keepsUpAfterS = 0, deliversAfterS = 0, movedAfterS, isFixed = false } = course;
  const beganMs = performance.now();
  const movedAtNs = movedAfterS === undefined ? undefined : (beganMs + movedAfterS * 1_000) * 1e6;
  let intervalMs = 20;
  let changedMs = beganMs;
  const status = (): PartitionStatus => {
    const sinceMs = Math.max(changedMs, beganMs + keepsUpAfterS * 1_000);
    const isSteady = intervalMs >= keepsUpFromMs && performance.now() >= sinceMs;
    return { lastOkNs: clock.now(), steadySinceNs: isSteady ? sinceMs * 1e6 : null } as PartitionStatus;
  };
  const probe = {
    intervalMs: () => intervalMs,
    changeInterval(ms: number) {
      intervalMs = ms;
      changedMs = performance.now();
    },
    status: () => [status()],
  } as unknown as Probe;
  const consumer = {
    lastDeliveryNs: () => (performance.now() >= beganMs + deliversAfterS * 1_000 ? clock.now() : null),
  };
  const options = { probe, consumer, clock, atMostMs, isFixed, movedAtNs };
  const isWarm = await warmUp(options, new AbortController().signal);
  return [isWarm, Math.round((performance.now() - beganMs) / 100) / 10, intervalMs];
}

test('is over when writes have been steady for a second and deliveries for a quarter of a second', async () => {
  expect(await warmed({})).toEqual([true, 1, 20]);
  expect(await warmed({ keepsUpAfterS: 3 })).toEqual([true, 4, 20]);
  expect(await warmed({ deliversAfterS: 4 })).toEqual([true, 4.3, 20]);
});

test('waits until a moved leadership can no longer interrupt the writes', async () => {
  expect(await warmed({ movedAfterS: 2 })).toEqual([true, 3, 20]);
});

test('lengthens the interval until the cluster keeps up', async () => {
  expect(await warmed({ keepsUpFromMs: 40 })).toEqual([true, 8, 40]);
  expect(await warmed({ keepsUpFromMs: 100 })).toEqual([true, 14, 160]);
});

test('keeps the interval that the user has chosen', async () => {
  expect(await warmed({ keepsUpFromMs: 40, isFixed: true })).toEqual([false, 20, 20]);
});

test('ends in time, also where the cluster never keeps up', async () => {
  expect((await warmed({ keepsUpFromMs: 10_000 })).slice(0, 2)).toEqual([false, 20]);
});

test('begins with an interval that suits the number of partitions and processors', () => {
  expect(firstIntervalMs(3, 2)).toBe(50);
  expect(firstIntervalMs(3, 8)).toBe(20);
  expect(firstIntervalMs(60, 2)).toBe(400);
  expect(firstIntervalMs(15, 16)).toBe(50);
  // The budget of a broker does not grow with this machine.
  expect(firstIntervalMs(30, 64)).toBe(90);
  expect(firstIntervalMs(1, 1)).toBe(100);
});
