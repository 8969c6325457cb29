import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { raiseRate, waitForFirstWrites } from '../../../src/runner/loop/slow-start.ts';
import type { Probe } from '../../../src/workloads/probe.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const { signal } = new AbortController();

test.each([
  { slowBelowMs: 0, intervals: [400, 200, 100, 60] },
  { slowBelowMs: 150, intervals: [400, 200, 100, 200] },
  { slowBelowMs: 1_000, intervals: [400] },
])('a cluster that is slow below $slowBelowMs ms gets $intervals', async ({ slowBelowMs, intervals }) => {
  const used = [400];
  let slow = 0;
  const probe = {
    intervalMs: () => used.at(-1),
    changeInterval: (ms: number) => void used.push(ms),
    status: () => [{ slow: used.at(-1)! < slowBelowMs ? slow++ : slow }],
  } as unknown as Probe;
  await raiseRate(probe, 60, signal);
  expect(used).toEqual(intervals);
});

test('gives up only if no partition works, and says why', async () => {
  const probeWith = (...status: object[]) => ({ status: () => status }) as unknown as Probe;
  const silent = { lastOkNs: null, lastError: 'CLIENT_TIMEOUT' };
  await waitForFirstWrites(probeWith(silent, { lastOkNs: 1 }), signal);
  await expect(waitForFirstWrites(probeWith(silent), signal)).rejects.toThrow('did not respond in time');
});
