import { expect, test } from 'vitest';
import { trackUnreadRecords } from '../../../../src/jobs/watch/evidence/unread-records.ts';
import { trackExpiry } from '../../../../src/jobs/watch/observers/retention.ts';
import type { Retention } from '../../../../src/model/cluster/partitions.ts';
import { createContext, partition, snapshot } from './context.ts';
import { type Log, leadersOf } from './logs.ts';

const hour = 3_600_000;

/** @param steps the log start offset and the group's offset at each sample, in a log that ends at 5,000 */
async function follow(
  steps: [start: number, committed: number][],
  {
    ageMs = () => 0,
    allowed = [],
    topic = 'orders',
    newRetentionMs = hour,
    newBytes = -1,
    ...limits
  }: Partial<Retention> &
    Pick<Log, 'ageMs'> & {
      allowed?: string[];
      topic?: string;
      newRetentionMs?: number;
      newBytes?: number;
    } = {},
) {
  const name = `${topic}-0`;
  const logs: Record<string, Log> = {};
  const connections = leadersOf(logs, {
    'retention.ms': String(newRetentionMs),
    'retention.bytes': String(newBytes),
  });
  const { context, said } = createContext(allowed, connections);
  const retention = new Map([[topic, { ms: hour, bytes: Infinity, ...limits }]]);
  const ends = new Map([[name, { offset: 5_000, leaderEpoch: 0 }]]);
  const [unread, expiry] = [
    trackUnreadRecords(context, retention, ends),
    trackExpiry(context, retention, ends, () => 500),
  ];
  const cluster = snapshot(0, [partition(name)]);
  for (const [start, committed] of [steps[0]!, ...steps]) {
    logs[name] = { start, end: 5_000, ageMs };
    const group = { hasMembers: true, isSubscriber: true, offsets: new Map([[name, committed]]) };
    unread.add(new Map([['billing', group]]), new Map(unread.consumed.has(name) ? [[name, start]] : []));
    await expiry.refresh(cluster, unread.listAtRisk());
    unread.addExpiry(new Map([[name, expiry.findBoundary(name)!]]));
  }
  unread.conclude(await expiry.findLowered(cluster, unread.consumed));
  return said();
}

test('finds records that were deleted before a group had read them, also if it has moved on', async () => {
  const lost = ['broken: group billing lost 4,600 unread records of topic orders: the records were deleted'];
  expect(
    await follow([
      [0, 400],
      [5_000, 400],
    ]),
  ).toEqual(lost);
  expect(
    await follow([
      [0, 400],
      [5_000, 400],
      [5_000, 5_000],
    ]),
  ).toEqual(lost);
});

test('deleting what a group has read is harmless, even if it read it a moment before', async () => {
  expect(
    await follow([
      [0, 400],
      [450, 450],
    ]),
  ).toEqual([]);
});

test('retention explains only the records that were old enough', async () => {
  const ageMs = (offset: number) => (offset < 1_000 ? 2 * hour : 0);
  expect(
    await follow(
      [
        [0, 400],
        [1_000, 400],
      ],
      { ageMs },
    ),
  ).toEqual([]);
  expect(
    (
      await follow(
        [
          [0, 400],
          [1_500, 400],
        ],
        { ageMs },
      )
    )[0],
  ).toMatch(/^broken: .* lost 500 unread records/);
});

test('a limit on the size may explain a loss, but not an empty log', async () => {
  expect(
    (
      await follow(
        [
          [0, 400],
          [1_000, 400],
        ],
        { bytes: 1e6 },
      )
    )[0],
  ).toMatch(/^not-checked: why group billing lost 600/);
  expect(
    (
      await follow(
        [
          [0, 400],
          [5_000, 400],
        ],
        { bytes: 1e6 },
      )
    )[0],
  ).toMatch(/^broken/);
});

test('a group that the log had passed before is not in use', async () => {
  expect(
    await follow([
      [500, 400],
      [5_000, 400],
    ]),
  ).toEqual([]);
});

test('a jump over deleted records between two samples is not proved harmless', async () => {
  expect(
    await follow([
      [0, 400],
      [5_000, 5_000],
    ]),
  ).toEqual([
    'unknown: group billing may have lost 4,600 unread records of topic orders: the records were deleted',
  ]);
});

test.each([
  'app-repartition',
  'app-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic',
  'app-carts-subscription-response-topic',
])('Kafka Streams purges %s itself', async (topic) => {
  expect(
    await follow(
      [
        [0, 400],
        [5_000, 5_000],
      ],
      { topic },
    ),
  ).toEqual([]);
});

test('a loss that was allowed is only noted', async () => {
  expect(
    await follow(
      [
        [0, 400],
        [5_000, 400],
      ],
      { allowed: ['bill*'] },
    ),
  ).toEqual(['noted: group billing lost 4,600 unread records of topic orders: the records were deleted']);
});

test('does not claim that a group is safe from a lower retention.bytes', async () => {
  expect(await follow([[0, 400]], { newBytes: 1e6 })).toEqual([
    'not-checked: whether group billing will lose 4,600 unread records of topic orders',
  ]);
  expect(await follow([[0, 5_000]], { newBytes: 1e6 })).toEqual([]);
  expect(await follow([[0, 400]], { bytes: 1e6, newBytes: 1e6 })).toEqual([]);
});

test('finds records that a lower retention will delete after the watch', async () => {
  const ageMs = (offset: number) => (offset < 1_000 ? hour / 2 : 0);
  expect(await follow([[0, 400]], { ageMs, newRetentionMs: hour / 4 })).toEqual([
    "broken: group billing will lose 600 unread records of topic orders: the records are older than the topic's new retention time",
  ]);
  expect(await follow([[0, 1_000]], { ageMs, newRetentionMs: hour / 4 })).toEqual([]);
});
