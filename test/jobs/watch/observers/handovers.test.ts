import { expect, test, vi } from 'vitest';
import type { SeenPartition } from '../../../../src/jobs/watch/observers/context.ts';
import { trackHandovers } from '../../../../src/jobs/watch/observers/handovers.ts';
import { inspectPartitions } from '../../../../src/kafka/workloads/observers/topic-states.ts';
import { createContext, partition, snapshot } from '../evidence/context.ts';
import { leadersOf } from '../evidence/logs.ts';

const pause = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/kafka/workloads/observers/observation.ts', () => ({ pause }));

interface Story {
  /** By second, the state of `orders-0` and, if it matters, that of `other-0`. */
  metadata: Record<number, Partial<SeenPartition>[]>;
  /** `orders-0` gets no records after the first of these seconds, up to the second one. */
  gap?: [number, number];
  /** The leaders do not answer before this second. */
  answersFrom?: number;
}

/** Polls every 0.25 s for 4 s. @returns the watermark of `orders-0` at each poll; times are in seconds */
async function follow({ metadata, gap = [0, 0], answersFrom = 0 }: Story) {
  const logs = { 'orders-0': { end: 0 }, 'other-0': { end: 0 } };
  const leaders = leadersOf(logs);
  const answering = Promise.withResolvers<void>();
  const send: typeof leaders.send = (...args) => answering.promise.then(() => leaders.send(...args));
  const { context, time } = createContext([], { ...leaders, send });
  const end = new AbortController();
  const describe = (second: number) => {
    const [orders, other] = metadata[second]!;
    return snapshot(second, [partition('orders-0', orders), partition('other-0', other)]);
  };
  const handovers = trackHandovers({ ...context, signal: end.signal }, describe(0), () => true);
  const seen = new Map<number, { state: string; since: number }>();
  const advancingAt: number[] = [];
  pause.mockImplementation(async () => {
    if (time.second >= answersFrom) answering.resolve();
    await new Promise(setImmediate);
    if (handovers.isAdvancing(partition('orders-0'))) advancingAt.push(time.second);
    time.second += 0.25;
    logs['other-0'].end++;
    if (time.second <= gap[0] || time.second > gap[1]) logs['orders-0'].end++;
    if (time.second in metadata) handovers.add(describe(time.second));
    if (time.second > 4) end.abort();
  });
  await handovers.follow(() => {
    const watermark = handovers.watermarks.get('orders-0');
    if (watermark) seen.set(time.second, { state: watermark.state, since: watermark.sinceNs / 1e9 });
  });
  const paused = [...seen].filter(([, { state }]) => state === 'paused');
  return {
    ...handovers,
    seen,
    advancingAt,
    pausedAt: paused.map(([second]) => second),
    pausedSince: paused[0]?.[1].since,
  };
}

test.each([{ isr: [1, 2, 3] }, { isr: [1] }])(
  'a busy partition with the ISR $isr can pause at the election of another one',
  async ({ isr }) => {
    const metadata = { 0: [{ isr }], 0.25: [{ isr }, { leaderEpoch: 1 }] };
    expect(await follow({ metadata, gap: [1, 2] })).toMatchObject({
      pausedAt: [1.5, 1.75, 2],
      pausedSince: 1,
    });
  },
);

test('a partition that is written throughout has no pause when a replica joins its ISR', async () => {
  const { seen, pausedAt } = await follow({ metadata: { 0: [{ isr: [1, 2] }], 0.5: [{}] } });
  expect(pausedAt).toEqual([]);
  expect(seen.get(1)!.state).toBe('advancing');
});

test('the pause at an election does not begin at the ISR expansion just before it', async () => {
  const metadata = { 0: [{ isr: [1, 2] }], 0.25: [{}], 0.5: [{}], 0.75: [{ leader: 3, leaderEpoch: 1 }] };
  expect(await follow({ metadata, gap: [0.5, 1.25] })).toMatchObject({
    pausedAt: [0.75, 1, 1.25],
    pausedSince: 0.625,
  });
});

test('a second election continues a pause', async () => {
  const metadata = { 0: [{}], 0.5: [{ leaderEpoch: 1 }], 1: [{ leaderEpoch: 2 }] };
  const { seen } = await follow({ metadata, gap: [0.25, 2] });
  expect([2, 2.25].map((second) => seen.get(second))).toEqual([
    { state: 'paused', since: 0.25 },
    { state: 'advancing', since: 2.25 },
  ]);
});

test('a slow first answer is no pause', async () => {
  const metadata = { 0: [{}], 0.25: [{}, { leaderEpoch: 1 }] };
  expect((await follow({ metadata, answersFrom: 1.25, gap: [1.25, 1.5] })).pausedAt).toEqual([]);
});

test('a pause that is too long for a handover is left to the probe', async () => {
  const { pausedAt, watermarks } = await follow({
    metadata: { 0: [{}], 0.5: [{ leaderEpoch: 1 }] },
    gap: [0, 5],
  });
  expect(pausedAt.at(-1)).toBe(3.25);
  expect(watermarks.has('orders-0')).toBe(false);
});

test('a high watermark contradicts the metadata only just after a change', async () => {
  const { advancingAt } = await follow({ metadata: { 0: [{}], 0.5: [{ leaderEpoch: 1, isr: [2] }] } });
  expect([advancingAt[0], advancingAt.at(-1)]).toEqual([0.75, 2]);
});

test('records from before the ISR shrank do not count as progress', async () => {
  const metadata = { 0: [{ isr: [1, 2] }], 0.25: [{}], 1: [{ isr: [1] }] };
  const { seen } = await follow({ metadata, gap: [1, 4] });
  expect([0.75, 1].map((second) => seen.get(second)!.state)).toEqual(['advancing', 'unknown']);
});

test.each([
  ['3.9', 'under-replicated'],
  ['3.6', 'under-min-isr'],
])('in Kafka %s, a partition that advances with too small an ISR is %s', (version, condition) => {
  const inspect = inspectPartitions(new Map([['orders', 2]]), version, () => true);
  expect(inspect(partition('orders-0', { isr: [1] })).condition).toBe(condition);
});
