import { expect, test } from 'vitest';
import { trackLatency } from '../../../../src/jobs/watch/evidence/latency.ts';
import { compareLeaders } from '../../../../src/jobs/watch/evidence/leader-spread.ts';
import { rememberContents } from '../../../../src/jobs/watch/evidence/traffic.ts';
import type { Operation } from '../../../../src/model/history/entry.ts';
import { createContext, partition, snapshot } from './context.ts';

/** @param afterMs the latency of each broker after the change */
function compareLatency(afterMs: number[], allowed: string[] = [], beforeMs = [8, 8, 8], writesAfter = 20) {
  const { context, said } = createContext(allowed);
  const latency = trackLatency(context);
  const write = (times: number[], count = 20) => {
    for (let i = 0; i < count; i++)
      for (const [index, ms] of times.entries())
        latency.add({ broker: index + 1, invokedNs: -ms * 1e6, completedNs: 0 } as Operation);
  };
  write(beforeMs);
  latency.rememberBaseline();
  latency.forgetWrites();
  write(afterMs, writesAfter);
  latency.conclude();
  return said();
}

test('writes that stay much slower fail, also on a single broker', () => {
  expect(compareLatency([259, 259, 259])).toEqual([
    'broken: writes are slower after the change: the median latency rose from 8 ms to 259 ms',
  ]);
  expect(compareLatency([8, 259, 8])[0]).toMatch(/^broken: writes to broker-2 are slower/);
  expect(compareLatency([259, 259, 259], ['latency'])[0]).toMatch(/^noted/);
});

test('a broker of a large cluster is judged by its few writes after the change', () => {
  expect(compareLatency([259], [], [8], 5)[0]).toMatch(/^broken/);
});

test('writes that are a little slower do not', () => {
  expect(compareLatency([20, 20, 20])).toEqual([]);
  expect(compareLatency([60, 60, 60])[0]).toMatch(/^noted/);
});

test('a large rise on a cluster that was already slow is in doubt', () => {
  const before = [188, 131, 114];
  expect(compareLatency([203, 219, 256], [], before)).toEqual([
    'unknown: writes to broker-3 are slower after the change, but they were already too slow to tell this from chance: the median latency rose from 114 ms to 256 ms',
  ]);
  expect(compareLatency([203, 219, 256], ['latency'], before)[0]).toMatch(/^noted/);
  expect(compareLatency([203, 219, 200], [], before)).toEqual([]);
});

test('names leaders that have gathered on one broker', () => {
  const orders = (...leaders: number[]) =>
    snapshot(
      0,
      leaders.map((leader, i) => partition(`orders-${i}`, { leader, replicas: [i + 1, 1, 2, 3] })),
    );
  const compare = (...leaders: number[]) =>
    compareLeaders(orders(1, 2, 3), orders(...leaders), () => false)[0]!;
  expect(compare(1, 1, 1).text).toMatch(
    /^all leaders of orders are on broker-1; broker-2, broker-3 no longer lead /,
  );
  expect(compare(2, 3, 1).state).toBe('proved');
});

test('names a topic that was emptied, but not one that only lost its oldest records', async () => {
  const byName = (changelog: number, orders: number) =>
    new Map([
      ['changelog-0', changelog],
      ['orders-0', orders],
    ]);
  const ends = new Map(['changelog-0', 'orders-0'].map((name) => [name, { offset: 50, leaderEpoch: 0 }]));
  const findEmptied = rememberContents(createContext().context, byName(0, 0), ends, new Map());
  expect(findEmptied(byName(50, 20))).toEqual(['changelog']);
});
