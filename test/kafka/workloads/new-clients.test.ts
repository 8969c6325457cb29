import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Attempt } from '../../../src/kafka/requests/attempt.ts';
import { startNewClients } from '../../../src/kafka/workloads/new-clients.ts';
import type { RunClock } from '../../../src/model/history/clock.ts';
import type { Operation } from '../../../src/model/history/entry.ts';

const clock: RunClock = { startedAt: new Date(0), now: () => performance.now() * 1e6, at: () => 0 };

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const resolveAfter = (ms: number, attempt: Attempt = { outcome: 'ok' }) =>
  new Promise<Attempt>((resolve) => setTimeout(() => resolve(attempt), ms));
const never = () => new Promise<Attempt>(() => {});

/** Starts one client a second. */
function start(connect: (number: number) => Promise<Attempt>, maxInFlight = 20) {
  const operations: Operation[] = [];
  const started: number[] = [];
  const clients = startNewClients(clock, {
    intervalMs: 1_000,
    maxInFlight,
    connect(number) {
      started.push(number);
      return connect(number);
    },
    record: (operation) => operations.push(operation),
  });
  const results = () =>
    operations.map(({ value, outcome, error }) => [value, outcome, error?.name].join(' ').trim());
  return { clients, operations, started, results };
}

describe('startNewClients', () => {
  test('records one operation per client, from its scheduled time', async () => {
    const { operations, started } = start(() => resolveAfter(30));
    await vi.advanceTimersByTimeAsync(2_500);
    expect(started).toEqual([0, 1, 2]);
    expect(operations.map(({ value }) => value)).toEqual(['new-client/0', 'new-client/1', 'new-client/2']);
    expect(operations[1]).toMatchObject({
      kind: 'connect',
      process: 'new-client',
      partition: 0,
      outcome: 'ok',
    });
    expect(operations[1]!.scheduledNs - operations[0]!.scheduledNs).toBeCloseTo(1e9, 0);
    expect(operations[1]!.completedNs - operations[1]!.scheduledNs).toBeGreaterThanOrEqual(30e6);
  });

  test('continues without responses, and records each client as UNANSWERED after its timeout', async () => {
    const { results, started } = start((number) => (number === 0 ? resolveAfter(15_000) : never()));
    await vi.advanceTimersByTimeAsync(16_500);
    expect(started).toHaveLength(17);
    expect(results()).toEqual([0, 1, 2, 3, 4, 5, 6].map((n) => `new-client/${n} unknown UNANSWERED`));
  });

  test('limits the number of clients, including those after their timeout', async () => {
    const { results, started } = start(never, 2);
    await vi.advanceTimersByTimeAsync(13_500);
    expect(started).toEqual([0, 1]);
    expect(results().filter((each) => each.endsWith('UNSENT'))).toHaveLength(12);
    expect(results()).toContain('new-client/13 fail UNSENT');
  });

  test('records the error of a rejected client', async () => {
    const { results } = start(async () => ({ outcome: 'fail', error: { name: 'ECONNREFUSED' } }));
    await vi.advanceTimersByTimeAsync(500);
    expect(results()).toEqual(['new-client/0 fail ECONNREFUSED']);
  });

  test('waits a second for pending clients when it stops', async () => {
    const { clients, results, started } = start((number) => resolveAfter(number === 0 ? 5_000 : 700));
    await vi.advanceTimersByTimeAsync(1_200);
    const stopped = clients.stop();
    await vi.advanceTimersByTimeAsync(2_000);
    await stopped;
    expect(results()).toEqual(['new-client/1 ok', 'new-client/0 unknown UNANSWERED']);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(results()).toHaveLength(2);
    expect(started).toHaveLength(2);
  });
});
