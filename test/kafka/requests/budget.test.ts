import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  BrokerBudget,
  type ConnectionRequest,
  NoTurnError,
} from '../../../src/kafka/requests/budget/broker-budget.ts';
import { budgetLimits } from '../../../src/model/cluster/budget.ts';

let budget: BrokerBudget;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  budget = new BrokerBudget('broker:9092');
});
afterEach(() => {
  vi.useRealTimers();
});

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** @returns when the handshake began, or the error. A handshake of Infinity hangs. */
async function connect(handshakeMs: number, request: Partial<ConnectionRequest> = {}) {
  const permit = await budget.waitForTurn({ timeoutMs: 10_000, ...request }).catch((error: Error) => error);
  if (permit instanceof Error) return permit;
  if (handshakeMs < Infinity) setTimeout(permit.completeHandshake, handshakeMs);
  return performance.now();
}

async function settle<T>(all: Promise<T>[]) {
  await vi.runAllTimersAsync();
  return await Promise.all(all);
}

const times = <T>(length: number, create: () => T) => Array.from({ length }, create);
const urgent = { priority: 'urgent' } as const;

test.each([
  [5, [0, 50, 100]],
  [50, [0, 500, 1_000]],
  [400, [0, 1_400, 2_800]],
])('a slower broker gets fewer handshakes: %i ms each', async (handshakeMs, began) => {
  expect(await settle(times(3, () => connect(handshakeMs)))).toEqual(began);
});

test('an urgent client overtakes ordinary ones', async () => {
  expect(await settle([connect(50), connect(50), connect(50, urgent)])).toEqual([0, 500, 100]);
});

test('a frozen broker gets few handshakes, the other clients time out, and a ping still gets through', async () => {
  const all = await settle(times(20, () => connect(Infinity, urgent)));
  expect(all.slice(0, 5)).toEqual([0, 500, 1_500, 3_000, expect.any(NoTurnError)]);
  expect(await connect(Infinity, { priority: 'ping' })).toBe(10_000);
});

test('if all handshakes hang, the newest is replaced every 2 s, and the first success ends the others', async () => {
  const abandoned: number[] = [];
  const all = [Infinity, Infinity, Infinity, Infinity, Infinity, 30].map((ms, i) =>
    connect(ms, { ...urgent, abandon: () => abandoned.push(i) }),
  );
  expect(await settle(all)).toEqual([0, 500, 1_500, 3_000, 5_000, 7_000]);
  expect(abandoned).toEqual([3, 4, 0, 1, 2]);
});

test.each([
  [false, [0, 0]],
  [true, [0, 500]],
])('the writer and the reader connect side by side, unless they warm up: %s', async (isWarmingUp, began) => {
  budget.isWarmingUp = isWarmingUp;
  expect(await settle(times(2, () => connect(50, { priority: 'probe' })))).toEqual(began);
});

test.each([true, false])(
  'refused probes do not keep out other clients (dedicated: %s)',
  async (isDedicated) => {
    budget.isDedicated = isDedicated;
    const beRefused = async () => {
      while (performance.now() < 20_000) {
        const permit = await budget.waitForTurn({ priority: 'probe', timeoutMs: 10_000 });
        await sleep(150);
        permit.release();
      }
    };
    const [beganMs] = await settle<unknown>([sleep(1_000).then(() => connect(50)), ...times(6, beRefused)]);
    expect(beganMs).toBeLessThan(2_000);
  },
);

test('clients keep waiting as long as the broker completes handshakes', async () => {
  const all = await settle(times(20, () => connect(3_000)));
  expect(all.at(-1)).toBeGreaterThan(20_000);
});

test('a client that is closed stops waiting, and leaves no timer', async () => {
  await connect(Infinity);
  const end = new AbortController();
  const waiting = connect(1, { signal: end.signal });
  end.abort(new Error('closed'));
  expect(await waiting).toEqual(new Error('closed'));
  expect(vi.getTimerCount()).toBe(0);
});

test('a spare connection has to wait until the broker has rested', async () => {
  await settle([connect(3_000)]);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(budget.hasRoomForSpare()).toBe(false);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(budget.hasRoomForSpare()).toBe(true);
});

test('connections beyond the limit are not opened', async () => {
  const all = await settle(times(150, () => connect(1, { priority: 'ping' })));
  expect(all.filter((each) => typeof each === 'number')).toHaveLength(budgetLimits.connections);
});

test('requests beyond the limit wait for the next second', () => {
  const waitsMs = times(2_500, () => budget.reserveRequest());
  expect(waitsMs.filter((ms) => ms < 1_000)).toHaveLength(budgetLimits.requestsPerSecond);
  expect(budget.takeUsage().requestsPerSecond).toBe(budgetLimits.requestsPerSecond);
});

test('any clients stay within the limit, all get an answer, and the usage is what they saw', async () => {
  const client = fc.record({
    afterMs: fc.nat(5_000),
    handshakeMs: fc.nat(10_000),
    succeeds: fc.boolean(),
    priority: fc.constantFrom('ordinary', 'urgent', 'probe', 'ping'),
  });
  const property = fc.property(fc.array(client, { minLength: 10, maxLength: 30 }), async (clients) => {
    budget = new BrokerBudget('broker:9092');
    let [handshakes, most] = [0, 0];
    await settle(
      clients.map(async ({ afterMs, handshakeMs, succeeds, priority }) => {
        await sleep(afterMs);
        const permit = await budget.waitForTurn({ priority, timeoutMs: 10_000 }).catch(() => undefined);
        if (permit === undefined) return;
        most = Math.max(most, ++handshakes);
        await sleep(handshakeMs);
        handshakes--;
        if (succeeds) permit.completeHandshake();
        permit.release();
      }),
    );
    expect(most).toBeLessThanOrEqual(budgetLimits.handshakes);
    expect(budget.takeUsage().handshakes).toBe(most);
    expect(budget.takeUsage()).toMatchObject({ connections: 0, handshakes: 0 });
  });
  await fc.assert(property, { numRuns: 50 });
});

test('the place of a replaced handshake goes to one client only', async () => {
  const connect = (priority: 'urgent' | 'ping') => {
    const ended = new AbortController();
    return budget.waitForTurn({
      priority,
      timeoutMs: 60_000,
      signal: ended.signal,
      abandon: () => ended.abort(),
    });
  };
  for (let i = 0; i < 12; i++) void connect('urgent');
  for (let i = 0; i < 20; i++) {
    await vi.advanceTimersByTimeAsync(1_900);
    void connect('ping');
  }
  expect(budget.takeUsage().handshakes).toBe(budgetLimits.handshakes);
});
