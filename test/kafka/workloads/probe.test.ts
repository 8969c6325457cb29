import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Attempt, Producer } from '../../../src/kafka/requests/attempt.ts';
import { type ProbeOptions, startProbe } from '../../../src/kafka/workloads/probe.ts';
import type { RunClock } from '../../../src/model/history/clock.ts';
import type { Operation } from '../../../src/model/history/entry.ts';

const clock: RunClock = { startedAt: new Date(0), now: () => performance.now() * 1e6, at: () => 0 };

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A probe with a producer that answers with `send`. */
async function probing(
  send: Producer['send'],
  { maxInFlight = 1_000, partitions = [0, 1], options = {} as Partial<ProbeOptions> } = {},
) {
  const operations: Operation[] = [];
  const probe = startProbe(clock, {
    partitions,
    intervalMs: 20,
    maxInFlight,
    producer: { send, close: async () => {} },
    brokerAt: (server) => Number(server.split(':')[1]),
    record: (operation) => operations.push(operation),
    ...options,
  });
  return {
    probe,
    operations,
    of: (partition: number) => operations.filter((each) => each.partition === partition),
  };
}

describe('the open-loop probe', () => {
  test('records to which broker an attempt was sent, and none for one that was not', async () => {
    const { of } = await probing(async (partition) =>
      partition === 0
        ? { outcome: 'ok', offset: 1, server: '127.0.0.1:3' }
        : { outcome: 'fail', error: { name: 'ECONNREFUSED' } },
    );
    await vi.advanceTimersByTimeAsync(100);
    expect(of(0)[0]).toMatchObject({ broker: 3 });
    expect(of(0)[0]).not.toHaveProperty('server');
    expect(of(1)[0]).not.toHaveProperty('broker');
  });

  test('sends nothing while it is idle, but does not call a partition idle whose attempts still wait', async () => {
    let isIdle = false;
    const send = vi.fn<Producer['send']>((partition) =>
      partition === 0 ? Promise.resolve({ outcome: 'ok' }) : new Promise(() => {}),
    );
    const { of } = await probing(send, { options: { isIdle: () => isIdle } });
    await vi.advanceTimersByTimeAsync(100);
    isIdle = true;
    send.mockClear();
    await vi.advanceTimersByTimeAsync(100);
    expect(send).not.toHaveBeenCalled();
    expect([0, 1].map((partition) => of(partition).at(-1)!.error?.name)).toEqual(['IDLE', 'HELD_BACK']);
    isIdle = false;
    await vi.advanceTimersByTimeAsync(100);
    expect(of(0).at(-1)!.outcome).toBe('ok');
  });

  test('sends on schedule, however the cluster fares', async () => {
    const { probe, of } = await probing(async () => ({ outcome: 'ok', offset: 1 }));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(of(0).length).toBeGreaterThanOrEqual(50);
    expect(of(0).length).toBeLessThanOrEqual(51);
    const gaps = of(0)
      .slice(1)
      .map((each, i) => each.scheduledNs - of(0)[i]!.scheduledNs);
    expect(gaps.every((gap) => Math.abs(gap - 20e6) < 1)).toBe(true);
    await probe.stop();
  });

  test('goes on sending while nothing is answered, and records what is left as unknown', async () => {
    const { probe, operations, of } = await probing(() => new Promise<Attempt>(() => {}));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(operations).toEqual([]);
    expect(probe.status()[0]!.inFlight).toBeGreaterThanOrEqual(50);
    const stopped = probe.stop();
    await vi.advanceTimersByTimeAsync(3_000);
    await stopped;
    expect(of(0).length).toBeGreaterThanOrEqual(50);
    expect(new Set(operations.map(({ outcome, error }) => `${outcome} ${error?.name}`))).toEqual(
      new Set(['unknown UNANSWERED']),
    );
  });

  test('says since when a partition is acknowledged without a noticeable pause', async () => {
    let isRefused = false;
    const { probe } = await probing(async () =>
      isRefused ? { outcome: 'fail', error: { name: 'NOT_ENOUGH_REPLICAS' } } : { outcome: 'ok', offset: 1 },
    );
    const beganMs = performance.now();
    const steadySinceMs = () => Math.round(probe.status()[0]!.steadySinceNs! / 1e6 - beganMs);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(steadySinceMs()).toBeLessThanOrEqual(20);
    isRefused = true;
    await vi.advanceTimersByTimeAsync(100);
    isRefused = false;
    await vi.advanceTimersByTimeAsync(1_000);
    expect(steadySinceMs()).toBeLessThanOrEqual(20);
    isRefused = true;
    await vi.advanceTimersByTimeAsync(300);
    isRefused = false;
    await vi.advanceTimersByTimeAsync(1_000);
    expect(steadySinceMs()).toBeGreaterThanOrEqual(2_380);
    expect(steadySinceMs()).toBeLessThanOrEqual(2_430);
  });

  test('sends on schedule over a slow link: no attempt waits for another', async () => {
    const { of } = await probing(async () => {
      await new Promise((resolve) => setTimeout(resolve, 200));
      return { outcome: 'ok', offset: 1 };
    });
    await vi.advanceTimersByTimeAsync(2_000);
    const latencies = of(0).map(({ completedNs, scheduledNs }) =>
      Math.round((completedNs - scheduledNs) / 1e6),
    );
    expect(latencies.length).toBeGreaterThanOrEqual(85);
    expect(Math.max(...latencies)).toBeLessThanOrEqual(202);
  });

  test('sends only often enough to notice the end of an outage while many attempts are unanswered', async () => {
    const { probe, of } = await probing(() => new Promise<Attempt>(() => {}), { maxInFlight: 10 });
    await vi.advanceTimersByTimeAsync(2_200);
    const heldBack = of(0).filter((each) => each.error?.name === 'HELD_BACK');
    // Ten in the first 200 ms, then one every 125 ms.
    expect(probe.status()[0]!.inFlight).toBeGreaterThanOrEqual(22);
    expect(probe.status()[0]!.inFlight).toBeLessThanOrEqual(26);
    expect(heldBack.length).toBeGreaterThanOrEqual(80);
    expect(heldBack.every((each) => each.outcome === 'fail')).toBe(true);
    const stopped = probe.stop();
    await vi.advanceTimersByTimeAsync(3_000);
    await stopped;
  });

  test('says when the newest acknowledged attempt was sent', async () => {
    const { probe } = await probing(
      () => new Promise((resolve) => setTimeout(() => resolve({ outcome: 'ok', offset: 1 }), 100)),
    );
    await vi.advanceTimersByTimeAsync(1_000);
    const { lastOkNs, lastOkSentNs } = probe.status()[0]!;
    expect((lastOkNs! - lastOkSentNs!) / 1e6).toBeCloseTo(100);
  });

  test('changes its interval', async () => {
    const { probe, of } = await probing(async () => ({ outcome: 'ok', offset: 1 }));
    await vi.advanceTimersByTimeAsync(1_000);
    const before = of(0).length;
    probe.changeInterval(100);
    expect(probe.status()[0]!.steadySinceNs).toBeNull();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(of(0).length - before).toBeGreaterThanOrEqual(10);
    expect(of(0).length - before).toBeLessThanOrEqual(11);
  });

  test('never uses a value twice', async () => {
    const { probe, operations } = await probing(async () => ({ outcome: 'fail', error: { name: 'X' } }));
    await vi.advanceTimersByTimeAsync(2_000);
    await probe.stop();
    expect(new Set(operations.map((each) => each.value)).size).toBe(operations.length);
  });

  test('records nothing after it was stopped, even if an answer comes', async () => {
    let answer: (attempt: Attempt) => void = () => {};
    const { probe, operations } = await probing(
      () =>
        new Promise<Attempt>((resolve) => {
          answer = resolve;
        }),
      { partitions: [0] },
    );
    await vi.advanceTimersByTimeAsync(50);
    const stopped = probe.stop();
    await vi.advanceTimersByTimeAsync(3_000);
    await stopped;
    const count = operations.length;
    answer({ outcome: 'ok', offset: 1 });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(operations).toHaveLength(count);
  });

  test('goes by the name it is given', async () => {
    const { probe, of } = await probing(async () => ({ outcome: 'ok', offset: 1 }), {
      options: { name: 'kafkajs' },
    });
    await vi.advanceTimersByTimeAsync(30);
    expect(of(1)[0]).toMatchObject({ process: 'kafkajs-1', value: 'kafkajs-1/0' });
    await probe.stop();
  });

  test('closes a producer that several partitions share once, and is not held up by one that fails', async () => {
    const close = vi.fn(async () => {
      throw new Error('no');
    });
    const shared = { send: async () => ({ outcome: 'ok' }) as const, close };
    const { probe, operations } = await probing(shared.send, { options: { producer: shared } });
    await vi.advanceTimersByTimeAsync(30);
    await probe.stop();
    expect(new Set(operations.map(({ partition }) => partition))).toEqual(new Set([0, 1]));
    expect(close).toHaveBeenCalledTimes(1);
  });
});
