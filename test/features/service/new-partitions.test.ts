import { expect, test, vi } from 'vitest';
import type { GrowthObstacle } from '../../../src/features/service/events.ts';
import { listServiceGaps } from '../../../src/features/service/gaps.ts';
import type { MeasuredService } from '../../../src/features/service/measure/schema.ts';
import { openTopicSender } from '../../../src/features/service/run/input-sender.ts';
import { openKeyedProducer } from '../../../src/kafka/requests/keyed-producer.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { atOnce, fault, group, measure, signal, type Timed } from './timed-history.ts';
import { fetchesOfOthers, lose } from './wire-events.ts';

vi.mock('../../../src/kafka/requests/keyed-producer.ts', { spy: true });

const added: Timed = [10, { kind: 'partitions-added', sources: ['in-2'] }];
const notAdded = (obstacle: GrowthObstacle): Timed => [
  10,
  { kind: 'partitions-added', sources: [], obstacle },
];
const restart = signal(25, 'SIGTERM');

/** All inputs have the same key. Each is known by the second at which it is sent. */
const input = (second: number, source = 'in-2'): Timed => [
  second,
  {
    kind: 'input',
    role: 'judged',
    outcome: 'ok',
    number: 2_000 + second,
    source,
    key: -1,
    sentNs: second * 1e9,
    offset: second,
  },
];
const output = (second: number, sentAt: number): Timed => [
  second,
  { kind: 'output', numbers: [2_000 + sentAt], partition: 2, offset: second, key: -1 },
];
const measureStuck = (events: Timed[], ofOldPartition = atOnce) =>
  measure([ofOldPartition], [group(0, { a: [0, 1] }), fault(), added, input(11), ...events], {
    state: 'stuck',
  });

const listGaps = (service: MeasuredService) => listServiceGaps({ ...service, guarantees: [] }, literalRun());

test.each<[string, string, Timed[]]>([
  ['without a restart', 'unread-partitions', []],
  ['while the old ones are fetched', 'unread-partitions', fetchesOfOthers],
  ['after an earlier restart', 'unread-partitions', [signal(5, 'SIGTERM'), group(6, { b: [0, 1] })]],
  ['despite a restart', 'fixed-partitions', [restart, group(26, { b: [0, 1] })]],
])('a new partition that is not read %s shows %s', (_, kind, events) => {
  expect(measureStuck(events).causes).toEqual([{ kind, source: 'in-2' }]);
});

test('a new partition is not blamed if it was assigned or fetched, or if an old one is stuck too', () => {
  const fetched: Timed = [55, { kind: 'wire-fetch', source: 'in-2', offset: 0, highest: 0, atNs: 55e9 }];
  expect(measureStuck([group(20, { a: [0, 1, 2] })]).kinds).toEqual([]);
  expect(measureStuck([...fetchesOfOthers, fetched]).kinds).not.toContain('unread-partitions');
  expect(measureStuck([], lose(10, 60)).kinds).toEqual([]);
});

test('every second key moves to the new partition, and stays there', async () => {
  vi.mocked(openKeyedProducer).mockResolvedValue({ choosePartition: () => 0 } as never);
  const sender = await openTopicSender({ bootstrapServers: [] }, [
    { name: 'in', firstOffsets: new Map([[0, 0]]) } as never,
  ]);
  const place = (keys: string): number[] =>
    [...keys].map((key) => sender.place({ topic: 'in', key: Buffer.from(key) } as never).partition);
  expect(place('abcd')).toEqual([0, 0, 0, 0]);
  sender.usePartitions!(['in-1']);
  expect(place('abcd')).toEqual([0, 1, 0, 1]);
  expect(place('bbca')).toEqual([1, 1, 0, 0]);
});

test('a key that has moved may overtake its old partition, but not its new one', () => {
  const inputs = [input(9, 'in-0'), added, input(11), input(12), output(15, 9)];
  expect(measure([atOnce], [...inputs, output(13, 11), output(14, 12)]).reordered).toBe(0);
  expect(measure([atOnce], [...inputs, output(13, 12), output(14, 11)]).reordered).toBe(1);
});

test.each<[string, Timed[]]>([
  ['it was restarted', [added, input(11), restart, output(30, 11)]],
  ['too few keys', [added]],
  ['keeps state for each key', [notAdded('state')]],
  ['did not see the tested service read', [notAdded('other-reader')]],
])('a pass says what was not checked: %s', (reason, events) => {
  expect(listGaps(measure([atOnce], events))).toMatchObject([{ reason: expect.stringContaining(reason) }]);
});

test('nothing is unchecked if the service found the partition by itself, or never', () => {
  for (const service of [measure([atOnce], [added, input(11), output(15, 11)]), measureStuck([restart])])
    expect(listGaps(service)).toEqual([]);
});
