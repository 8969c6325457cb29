import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { SeenPartition } from '../../../../src/jobs/watch/observers/context.ts';
import { trackHeartbeats } from '../../../../src/jobs/watch/observers/heartbeats.ts';
import { type Probed, trackStalls } from '../../../../src/jobs/watch/observers/stalls.ts';
import { trackTopicOutages } from '../../../../src/jobs/watch/observers/topic-outages.ts';
import type { BrokerConnections } from '../../../../src/kafka/requests/broker-connections.ts';
import { inspectPartitions } from '../../../../src/kafka/workloads/observers/topic-states.ts';
import type { Event } from '../../../../src/model/history/entry.ts';
import { measureOtherTopics } from '../../../../src/model/history/measures/other-topics.ts';
import { createContext, partition, silence, snapshot } from '../evidence/context.ts';

type Step = [
  second: number,
  partitions: SeenPartition[],
  silent?: ReturnType<typeof silence>,
  probed?: Probed[],
];

/** @returns the outage of each topic in seconds */
function measure(steps: Step[]) {
  const { context, events } = createContext();
  const inspect = inspectPartitions(new Map([['orders', 2]]), '3.9');
  const outages = trackTopicOutages(context, snapshot(0, steps[0]![1]), inspect);
  const findStalls = trackStalls();
  const fold = measureOtherTopics();
  for (const [second, partitions, silent = new Map(), probed = []] of steps) {
    outages.add(snapshot(second, partitions), findStalls(silent, probed, second * 1e9));
    for (const body of events.splice(0)) fold.add({ type: 'event', timeNs: second * 1e9, ...body } as Event);
  }
  return Object.fromEntries(fold.result()!.affected.map(({ topic, outageMs }) => [topic, outageMs! / 1_000]));
}

test('a dead leader, no leader, and too few replicas are one outage', () => {
  const orders = (fields: Partial<SeenPartition>) => [partition('orders-0', fields)];
  const steps: Step[] = [
    [0, orders({})],
    [2, orders({}), silence(1, 1)],
    [10, orders({ leader: null, isr: [1] })],
    [20, orders({ isr: [1] })],
    [29, orders({ isr: [1, 2] })],
  ];
  expect(measure(steps)).toEqual({ orders: 28 });
});

test('a dead follower stops the partitions that have it in their ISR, and no others', () => {
  const all = (isr: number[]) => [partition('orders-0', { isr }), partition('logs-0', { replicas: [1] })];
  expect(
    measure([
      [0, all([1, 2, 3])],
      [2, all([1, 2, 3]), silence(1, 3)],
      [10, all([1, 2])],
    ]),
  ).toEqual({ orders: 9 });
});

test('a partition that was broken before exempts only itself, and only until it recovers', () => {
  const ledger = (...leaders: (number | null)[]) =>
    leaders.map((leader, i) => partition(`ledger-${i}`, { leader }));
  expect(
    measure([
      [0, ledger(null, 1)],
      [50, ledger(null, 1)],
      [60, ledger(1, 1)],
    ]),
  ).toEqual({});
  expect(
    measure([
      [0, ledger(null, 1)],
      [5, ledger(null, null)],
      [35, ledger(null, 1)],
    ]),
  ).toEqual({ ledger: 30 });
  expect(
    measure([
      [0, ledger(null)],
      [5, ledger(1)],
      [8, ledger(null)],
      [12, ledger(1)],
    ]),
  ).toEqual({ ledger: 4 });
});

test('a topic that is created meanwhile is not part of the change', () => {
  const first = partition('orders-0');
  expect(
    measure([
      [0, [first]],
      [1, [first, partition('ci-1-0', { leader: null })]],
      [3, [first]],
    ]),
  ).toEqual({});
});

describe('the probe shows', () => {
  const probed = (fields: Partial<SeenPartition>, second: number, isStalled: boolean): Probed => ({
    partition: partition(`kafka-chaos-watch-1-${fields.leader}`, fields),
    acknowledgedNs: second * 1e9,
    isStalled,
    looksWritable: true,
  });
  const ledBy = (leader: number, fields = {}) => partition('orders-0', { leader, ...fields });

  test('a leader that answers, but does not acknowledge writes', () => {
    const stalls = trackStalls()(
      new Map(),
      [probed({ leader: 1 }, 4, true), probed({ leader: 2 }, 9, false)],
      9e9,
    );
    expect([1, 2].map((leader) => stalls.findStart(ledBy(leader)))).toEqual([4e9, undefined]);
  });

  test('how long new leaders need', () => {
    const stalls = trackStalls()(new Map(), [probed({ leader: 2, movedNs: 4.1e9 }, 4, true)], 5e9);
    expect(stalls.findStart(ledBy(3, { movedNs: 4.1e9 }))).toBe(4e9);
    expect(stalls.findStart(ledBy(2))).toBeUndefined();
  });

  // A snapshot has the time of its request, so it can be older than the last look at the dead broker.
  test.each([4.9, 5])(
    'how long a failover at %d s takes, but not for a partition that moved earlier',
    (at) => {
      const name = 'probe-0';
      const failedOver = { leader: 3, isr: [1, 3], movedNs: at * 1e9 };
      const elected = { leader: 3, movedNs: 1.1e9 };
      const all = (orders: Partial<SeenPartition>, logs: Partial<SeenPartition>) => [
        partition('orders-0', orders),
        partition('logs-0', logs),
      ];
      const afterFencing = all({ ...elected, isr: [1, 3] }, failedOver);
      expect(
        measure([
          [0, all({ leader: 1 }, { leader: 2 })],
          [4.95, all(elected, { leader: 2 }), silence(1, 2), [probed({ name, leader: 2 }, 1, true)]],
          [5, afterFencing, new Map(), [probed({ name, ...failedOver }, 1, true)]],
          [6, afterFencing, new Map(), [probed({ name, ...failedOver }, 6, false)]],
        ]),
      ).toEqual({ orders: 4, logs: 5 });
    },
  );

  test('nothing about a partition whose own high watermark was followed', () => {
    const moved = [probed({ leader: 2, movedNs: 4.1e9 }, 4, true)];
    const findStart = (state: 'paused' | 'advancing') =>
      trackStalls(new Map([['orders-0', { sinceNs: 4.05e9, state }]]))(new Map(), moved, 5e9).findStart(
        ledBy(3, { movedNs: 4.1e9 }),
      );
    expect((['paused', 'advancing'] as const).map(findStart)).toEqual([4.05e9, undefined]);
  });

  test('that a broker which only this machine cannot reach still replicates', () => {
    const stalls = trackStalls()(silence(4, 3), [probed({ leader: 1 }, 9, false)], 9e9);
    expect([1, 3].map((leader) => stalls.findStart(ledBy(leader)))).toEqual([undefined, 4e9]);
  });
});

test('a broker that has muted the heartbeats because of a quota is not silent', async () => {
  const { context, time } = createContext();
  // Only the first request is answered, with a throttle time of one second.
  const answers = [Promise.resolve(1_000)];
  const send = () => answers.shift() ?? new Promise(() => {});
  const heartbeats = trackHeartbeats({ send } as unknown as BrokerConnections, context.clock);
  const tickUntil = async (second: number) => {
    for (; time.second < second; time.second += 0.1) {
      heartbeats.tick(new Map([[1, 'b:1']]));
      await setImmediate();
    }
    return [...heartbeats.silent.keys()];
  };
  expect(await tickUntil(1.2)).toEqual([]);
  expect(await tickUntil(2)).toEqual([1]);
});

test("the time that the probe has waited for a quota is no stall of the user's partitions", () => {
  const times = { acknowledgedNs: 1e9, throttledNs: 8e9 };
  const probed = { partition: partition('probe-0'), ...times, isStalled: true, looksWritable: true };
  expect(trackStalls()(new Map(), [probed], 10e9).findStart(partition('orders-0'))).toBe(8e9);
});

test('a broker that joins the ISR before it can be reached delays writes only once it is the leader', () => {
  const send = () => new Promise(() => {});
  const heartbeats = trackHeartbeats({ send } as unknown as BrokerConnections, createContext().context.clock);
  heartbeats.add(snapshot(0, [partition('orders-0', { isr: [2, 3] })]));
  for (let tick = 0; tick < 10; tick++) heartbeats.tick(new Map([[1, 'b:1']]));
  heartbeats.add(snapshot(4, [partition('orders-0', { isr: [2, 3, 1] })]));
  const { findStart } = trackStalls()(heartbeats.silent, [], 10e9);
  expect(findStart(partition('orders-0', { leader: 2 }))).toBeUndefined();
  expect(findStart(partition('orders-0', { leader: 1, movedNs: 9e9 }))).toBe(9e9);
});
