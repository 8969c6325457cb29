import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Attempt } from '../../../src/kafka/requests/attempt.ts';
import type { TopicRequests } from '../../../src/kafka/requests/topics.ts';
import { startAdminProbe } from '../../../src/kafka/workloads/admin-probe.ts';
import type { RunClock } from '../../../src/model/history/clock.ts';
import type { Operation } from '../../../src/model/history/entry.ts';

const clock: RunClock = { startedAt: new Date(0), now: () => performance.now() * 1e6, at: () => 0 };

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const done: Attempt = { outcome: 'ok' };
const resolveAfter = (ms: number, attempt: Attempt = done) =>
  new Promise<Attempt>((resolve) => setTimeout(() => resolve(attempt), ms));
const never = () => new Promise<Attempt>(() => {});

function startProbe(answers: Partial<TopicRequests> = {}, maxInFlight = 10) {
  const operations: Operation[] = [];
  const requests: string[] = [];
  let connections = 0;
  const respond = (step: 'create' | 'describe' | 'delete') => (topic: string) => {
    requests.push(`${step} ${topic}`);
    return answers[step]?.(topic) ?? Promise.resolve(done);
  };
  const probe = startAdminProbe(clock, {
    maxInFlight,
    connect: () => {
      connections++;
      return {
        create: respond('create'),
        describe: respond('describe'),
        delete: respond('delete'),
        close: async () => {},
      };
    },
    record: (operation) => operations.push(operation),
  });
  return { probe, operations, requests, connections: () => connections };
}

describe('startAdminProbe', () => {
  test('creates, describes and deletes a topic every second', async () => {
    const { operations, requests } = startProbe();
    await vi.advanceTimersByTimeAsync(1_500);
    expect(requests).toEqual([
      ...['create kafka-chaos-admin-0', 'describe kafka-chaos-admin-0', 'delete kafka-chaos-admin-0'],
      ...['create kafka-chaos-admin-1', 'describe kafka-chaos-admin-1', 'delete kafka-chaos-admin-1'],
    ]);
    expect(operations.map(({ value }) => value)).toEqual([0, 1, 2, 3, 4, 5].map((n) => `admin/${n}`));
    expect(operations[0]).toMatchObject({
      kind: 'administer',
      process: 'admin',
      partition: 0,
      outcome: 'ok',
    });
  });

  test('measures the first request from its scheduled time, and others from the previous response', async () => {
    const { operations } = startProbe({ create: () => resolveAfter(300), describe: () => resolveAfter(100) });
    await vi.advanceTimersByTimeAsync(2_000);
    const [create, describing, deleting, next] = operations;
    expect(next!.scheduledNs - create!.scheduledNs).toBeCloseTo(1e9, 0);
    expect(create!.completedNs - create!.scheduledNs).toBeGreaterThanOrEqual(300e6);
    expect(describing!.scheduledNs).toBe(create!.completedNs);
    expect(deleting!.scheduledNs).toBe(describing!.completedNs);
  });

  test('continues without responses up to the limit, and records pending requests as unknown', async () => {
    const { probe, operations, connections } = startProbe({ create: never }, 3);
    await vi.advanceTimersByTimeAsync(5_100);
    expect(connections()).toBe(3);
    expect(operations.map(({ value, error }) => `${value} ${error?.name}`)).toEqual([
      'admin/9 UNSENT',
      'admin/12 UNSENT',
      'admin/15 UNSENT',
    ]);
    const stopped = probe.stop();
    await vi.advanceTimersByTimeAsync(3_000);
    await stopped;
    const left = operations.slice(3);
    expect(left.map(({ value }) => value)).toEqual(['admin/0', 'admin/3', 'admin/6']);
    expect(left.every(({ outcome, error }) => outcome === 'unknown' && error?.name === 'UNANSWERED')).toBe(
      true,
    );
  });

  test('reuses connections', async () => {
    const { connections } = startProbe();
    await vi.advanceTimersByTimeAsync(5_000);
    expect(connections()).toBe(1);
  });

  test('deletes a topic that may exist, and skips the round if it certainly does not', async () => {
    const refused = startProbe({
      create: async () => ({ outcome: 'fail', error: { name: 'ECONNREFUSED' } }),
    });
    const open = startProbe({
      create: async () => ({ outcome: 'unknown', error: { name: 'CLIENT_TIMEOUT' } }),
    });
    await vi.advanceTimersByTimeAsync(500);
    expect(refused.requests).toEqual(['create kafka-chaos-admin-0']);
    expect(refused.operations).toMatchObject([{ outcome: 'fail', error: { name: 'ECONNREFUSED' } }]);
    expect(open.requests.at(-1)).toBe('delete kafka-chaos-admin-0');
  });

  test('sends and records nothing after it was stopped', async () => {
    const { probe, operations, requests } = startProbe({ create: () => resolveAfter(4_000) });
    await vi.advanceTimersByTimeAsync(100);
    const stopped = probe.stop();
    await vi.advanceTimersByTimeAsync(3_000);
    await stopped;
    const counts = [operations.length, requests.length];
    await vi.advanceTimersByTimeAsync(5_000);
    expect([operations.length, requests.length]).toEqual(counts);
    expect(counts).toEqual([1, 1]);
  });
});
