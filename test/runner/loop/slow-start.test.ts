import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Probe } from '../../../src/kafka/workloads/probe.ts';
import { raiseRate, waitForFirstWrites } from '../../../src/runner/loop/slow-start.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const { signal } = new AbortController();

test.each([
  ['fast', {}, [400, 200, 100, 60]],
  ['slow at a high rate', { slowBelowMs: 150 }, [400, 200, 100, 200]],
  ['always slow', { slowBelowMs: 1_000 }, [400]],
  ['busy for 6 ms with each write', { latencyMs: 7 }, [400, 200]],
  ['busy for 10 ms with each write', { latencyMs: 11 }, [400]],
  ['fast, but far away', { latencyMs: 41, roundTripMs: 40 }, [400, 200, 100, 60]],
])('the intervals for a cluster that is %s', async (_, cluster, intervals) => {
  const { slowBelowMs, latencyMs, roundTripMs } = {
    slowBelowMs: 0,
    latencyMs: 2,
    roundTripMs: 1,
    ...cluster,
  };
  const used = [400];
  let slow = 0;
  const probe = {
    intervalMs: () => used.at(-1),
    changeInterval: (ms: number) => void used.push(ms),
    status() {
      const ok = Math.floor(performance.now() / 100);
      if (used.at(-1)! < slowBelowMs) slow++;
      return [{ slow, counts: { ok }, totalOkNs: ok * latencyMs * 1e6 }];
    },
  } as unknown as Probe;
  await raiseRate(probe, { wantedMs: 60, roundTripMs }, signal);
  expect(used).toEqual(intervals);
});

test('gives up only if no partition works, and says why', async () => {
  const probeWith = (...status: object[]) => ({ status: () => status }) as unknown as Probe;
  const silent = { lastOkNs: null, lastError: 'CLIENT_TIMEOUT' };
  await waitForFirstWrites(probeWith(silent, { lastOkNs: 1 }), signal);
  await expect(waitForFirstWrites(probeWith(silent), signal)).rejects.toThrow('did not respond in time');
});
