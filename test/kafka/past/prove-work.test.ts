import { afterEach, expect, test, vi } from 'vitest';
import { proveWork } from '../../../src/kafka/past/prove-work.ts';
import { startWorker } from '../../../src/kafka/past/worker.ts';
import type { Admin } from '../../../src/kafka/requests/admin.ts';
import { startClock } from '../../../src/model/history/clock.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';

afterEach(() => {
  vi.useRealTimers();
});

/** @param fails by the number of the round */
async function prove(fails: (number: number) => boolean, intervalMs: number, error = 'refused') {
  useSimulatedTime();
  const round = async (_: Admin, number: number) => {
    if (fails(number)) throw new Error(error);
  };
  const admin = { close: async () => {} } as Admin;
  const workers = [1, 2].map(() => startWorker('transactions', round, admin, intervalMs));
  const emit = vi.fn();
  const proof = { workers, emit, clock: startClock(), signal: new AbortController().signal };
  const stalled = proveWork(proof as unknown as Parameters<typeof proveWork>[0], 'later');
  await vi.advanceTimersByTimeAsync(100_000);
  await Promise.all(workers.map((each) => each.stop()));
  expect(emit).toHaveBeenCalledTimes((await stalled).length);
  return await stalled;
}

test.for<[string, (number: number) => boolean, number, string[]]>([
  ['work that succeeds', () => false, 500, []],
  ['slow work', () => false, 20_000, []],
  ['work that recovers', (number) => number < 20, 500, []],
  ['work that always fails', () => true, 500, ['transactions']],
  ['work that one of three brokers refuses', (number) => number % 3 === 0, 500, ['transactions']],
])('%s', async ([, fails, intervalMs, stalled]) => {
  expect(await prove(fails, intervalMs)).toEqual(stalled);
});

test('a transaction that begins too early is no stall, unless none ever begins', async () => {
  expect(await prove((number) => number % 2 === 0, 500, 'CONCURRENT_TRANSACTIONS')).toEqual([]);
  expect(await prove((number) => number > 0, 500, 'CONCURRENT_TRANSACTIONS')).toEqual(['transactions']);
});

test.for([
  ['usual', null, 4],
  ['paused', null, 0],
  ['hurried', null, 20],
  ['hurried', 'refused', 4],
] as const)(
  'at the pace %s, rounds with the error %s begin %i times in 2 s',
  async ([pace, error, rounds]) => {
    vi.useFakeTimers({ fakeNodeBuiltins: true });
    const round = async () => {
      if (error !== null) throw new Error(error);
    };
    const worker = startWorker('transactions', round, { close: async () => {} } as Admin, 500);
    await vi.advanceTimersByTimeAsync(0);
    {
      using _ = worker.keepPace(pace);
      await vi.advanceTimersByTimeAsync(2_050);
      expect(worker.outcomes).toHaveLength(1 + rounds);
    }
    await vi.advanceTimersByTimeAsync(480);
    expect(worker.outcomes).toHaveLength(2 + rounds);
    await worker.stop();
  },
);
