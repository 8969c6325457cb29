import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Admin, TopicState } from '../../../src/kafka/requests/admin.ts';
import { endOffsets, readAll, readReplicas } from '../../../src/kafka/requests/final-reader.ts';
import type { Isolation } from '../../../src/kafka/requests/log-requests.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { batch, brokers } from './fake-batches.ts';

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

/** The end offsets that leaders return. */
const ends = vi.hoisted(() => ({ read_uncommitted: 0, read_committed: 0 }));

vi.mock('../../../src/kafka/requests/log-requests.ts', async (importActual) => ({
  ...(await importActual<typeof import('../../../src/kafka/requests/log-requests.ts')>()),
  fetchEndOffset: async (_admin: Admin, _source: unknown, isolation: Isolation) => ends[isolation],
}));

/** One partition on three brokers; brokers without a log are down. */
function adminOf(logs: Record<string, Buffer>, leader: number | null = 1): Admin {
  const known = [1, 2, 3].filter((id) => `b:${id}` in logs).map((id) => ({ id, server: `b:${id}` }));
  const state: TopicState = {
    topicId: '00000000-0000-0000-0000-000000000001',
    brokers: known,
    partitions: [{ partition: 0, leader, leaderEpoch: 0, replicas: [1, 2, 3], isr: [1, 2, 3] }],
  };
  const connections = brokers((offset, server) => {
    const bytes = logs[server]!;
    return { highWatermark: ends.read_uncommitted, bytes: offset === 0 ? bytes : Buffer.of() };
  });
  return { connections, topicState: async () => state } as Partial<Admin> as Admin;
}

const log = batch(0, ['a', 'b', 'c']);

test('reads every replica separately, also if one broker is down', async () => {
  ends.read_uncommitted = 3;
  const other = batch(0, ['a', 'x', 'c'], { leaderEpoch: 5 });
  const records: string[] = [];
  const replicas = await readReplicas(
    adminOf({ 'b:1': log, 'b:2': other }),
    't',
    ({ broker, partition, offset, value, leaderEpoch }) =>
      records.push(`${broker} ${partition}/${offset} ${value} ${leaderEpoch}`),
  );
  expect(records.toSorted()).toEqual([
    ...['1 0/0 a 0', '1 0/1 b 0', '1 0/2 c 0'],
    ...['2 0/0 a 5', '2 0/1 x 5', '2 0/2 c 5'],
  ]);
  expect(replicas).toEqual([
    { broker: 1, partition: 0, nextOffset: 3, stopped: null, isSilent: false },
    { broker: 2, partition: 0, nextOffset: 3, stopped: null, isSilent: false },
    {
      broker: 3,
      partition: 0,
      nextOffset: 0,
      isSilent: true,
      stopped: "because that broker is not in the cluster's metadata",
    },
  ]);
});

test('reads to the high watermark, or committed records to the last stable offset', async () => {
  Object.assign(ends, { read_uncommitted: 3, read_committed: 2 });
  const admin = adminOf({ 'b:1': log });
  const values: string[] = [];
  const collect = ({ value }: { value: string }) => values.push(value);
  expect(await readAll(admin, 't', collect)).toEqual([
    { partition: 0, endOffset: 3, stopped: null, hasHangingTransaction: false },
  ]);
  expect(values.splice(0)).toEqual(['a', 'b', 'c']);
  expect(await readAll(admin, 't', collect, 'read_committed')).toEqual([
    { partition: 0, endOffset: 2, stopped: null, hasHangingTransaction: true },
  ]);
  expect(values).toEqual(['a', 'b']);
  expect(await endOffsets(admin, 't')).toEqual(new Map([[0, 3]]));
  expect(await endOffsets(admin, 't', 'read_committed')).toEqual(new Map([[0, 2]]));
});

test('returns how far a damaged partition was read', async () => {
  ends.read_uncommitted = 3;
  const unreadable = Buffer.from(log);
  unreadable.writeInt8(9, 16);
  const [read] = await readAll(adminOf({ 'b:1': unreadable }), 't', () => {});
  expect(read).toMatchObject({ partition: 0, endOffset: 0, hasHangingTransaction: false });
  expect(read!.stopped).toContain('at offset 0 of 3');
});

test('waits for an open transaction to end', async () => {
  Object.assign(ends, { read_uncommitted: 3, read_committed: 2 });
  setTimeout(() => Object.assign(ends, { read_committed: 3 }), 50);
  const read = await readAll(adminOf({ 'b:1': log }), 't', () => {}, 'read_committed');
  expect(read).toMatchObject([{ endOffset: 3, hasHangingTransaction: false }]);
});

test('endOffsets waits for open transactions', async () => {
  Object.assign(ends, { read_uncommitted: 3, read_committed: 2 });
  setTimeout(() => Object.assign(ends, { read_committed: 3 }), 50);
  expect(await endOffsets(adminOf({ 'b:1': log }), 't', 'read_committed')).toEqual(new Map([[0, 3]]));
});

test('throws after a while if a partition has no leader', async () => {
  const admin = adminOf({ 'b:1': log }, null);
  await expect(readAll(admin, 't', () => {})).rejects.toThrow('partition 0 has no leader');
});

test('waits for a new leader', async () => {
  const [leaderless, healthy] = [adminOf({ 'b:1': log }, null), adminOf({ 'b:1': log })];
  Object.assign(ends, { read_uncommitted: 3 });
  let requests = 0;
  const topicState = async (topic: string) => await (requests++ < 2 ? leaderless : healthy).topicState(topic);
  expect(await endOffsets({ ...healthy, topicState }, 't')).toEqual(new Map([[0, 3]]));
});
