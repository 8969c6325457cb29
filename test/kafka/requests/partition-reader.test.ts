import { Reader } from '@platformatic/kafka';
import { fetchV13 } from '@platformatic/kafka/apis';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Isolation } from '../../../src/kafka/requests/log-requests.ts';
import { type LogRecord, readLog } from '../../../src/kafka/requests/partition-reader.ts';
import { useSimulatedTime } from '../../faults/simulated-cluster.ts';
import { type Answer, batch, brokers, response } from './fake-batches.ts';

/** The reader gives up after 10 s, so after four responses without progress. */
const responseMs = 3_000;

beforeEach(useSimulatedTime);
afterEach(() => {
  vi.useRealTimers();
});

const source = {
  server: 'a:1',
  topic: 't',
  topicId: '00000000-0000-0000-0000-000000000001',
  partition: 3,
};

async function read(
  end: number,
  answer: (offset: number) => Answer,
  isolation: Isolation = 'read_committed',
) {
  const records: LogRecord[] = [];
  const offsets: number[] = [];
  const connections = brokers((offset) => {
    offsets.push(offset);
    vi.advanceTimersByTime(responseMs);
    return answer(offset);
  });
  const progress = await readLog(connections, source, { end, isolation }, (record) => records.push(record));
  return { ...progress, records, offsets, values: records.map(({ value }) => value) };
}

/** Up to `count` batches of the log, from the one with the offset on. */
function pageOf(log: readonly Buffer[], offset: number, count = 2): Buffer {
  const lastOffset = (bytes: Buffer) => Number(bytes.readBigInt64BE(0)) + bytes.readInt32BE(23);
  const first = log.findIndex((bytes) => lastOffset(bytes) >= offset);
  return first < 0 ? Buffer.of() : Buffer.concat(log.slice(first, first + count));
}

const log = [
  batch(0, ['a', 'b'], { leaderEpoch: 1 }),
  batch(2, ['c'], { leaderEpoch: 2, producerId: 9n, transactional: true }),
  batch(3, ['m'], { producerId: 9n, transactional: true, control: true }),
  batch(4, ['d', 'e'], { leaderEpoch: 4 }),
];

describe('the fake response', () => {
  test("is valid for the library's parser", () => {
    const bytes = response({
      highWatermark: 6,
      aborted: [{ producerId: 9n, firstOffset: 2 }],
      bytes: log[0]!,
    });
    const [topic] = fetchV13.parseResponse(1, 1, 13, Reader.from(bytes)).responses;
    expect(topic!.partitions[0]).toMatchObject({
      highWatermark: 6n,
      abortedTransactions: [{ producerId: 9n, firstOffset: 2n }],
      records: [{ firstOffset: 0n, records: [{ offsetDelta: 0 }, { offsetDelta: 1 }] }],
    });
  });
});

describe('readLog', () => {
  test('reads all pages, and returns the leader epoch of every record', async () => {
    const { records, offsets, stopped, nextOffset } = await read(6, (offset) => ({
      highWatermark: 6,
      bytes: pageOf(log, offset),
    }));
    expect(records.map(({ offset, value, leaderEpoch }) => [offset, value, leaderEpoch])).toEqual([
      [0, 'a', 1],
      [1, 'b', 1],
      [2, 'c', 2],
      [4, 'd', 4],
      [5, 'e', 4],
    ]);
    expect(records[0]).toMatchObject({ partition: 3, corrupted: false });
    expect(offsets).toEqual([0, 3]);
    expect({ stopped, nextOffset }).toEqual({ stopped: null, nextOffset: 6 });
  });

  test('leaves out aborted transactions', async () => {
    const { values } = await read(6, (offset) => ({
      highWatermark: 6,
      aborted: [{ producerId: 9n, firstOffset: 2 }],
      bytes: pageOf(log, offset),
    }));
    expect(values).toEqual(['a', 'b', 'd', 'e']);
  });

  test('returns no record twice, and none beyond the end', async () => {
    const { values } = await read(5, (offset) => ({
      highWatermark: 6,
      bytes: Buffer.concat(offset === 0 ? log.slice(0, 2) : log),
    }));
    expect(values).toEqual(['a', 'b', 'c', 'd']);
  });

  test('continues after a damaged batch, and marks its records as corrupted', async () => {
    const damaged = Buffer.from(log[0]!);
    damaged[30]! ^= 1;
    const { records, stopped } = await read(6, (offset) => ({
      highWatermark: 6,
      bytes: pageOf([damaged, ...log.slice(1)], offset, 1),
    }));
    expect(stopped).toBeNull();
    expect(records.filter(({ corrupted }) => corrupted).map(({ value }) => value)).toEqual(['a', 'b']);
    expect(records.map(({ value }) => value)).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('returns one empty corrupted record for an unparsable batch', async () => {
    const broken = Buffer.from(log[0]!);
    broken.fill(0xff, 61);
    const { records, stopped } = await read(6, (offset) => ({
      highWatermark: 6,
      bytes: pageOf([broken, ...log.slice(1)], offset),
    }));
    expect(stopped).toBeNull();
    expect(records[0]).toMatchObject({ offset: 0, value: '', corrupted: true, leaderEpoch: 1 });
    expect(records.slice(1).map(({ value }) => value)).toEqual(['c', 'd', 'e']);
  });

  test('stops at an invalid header, with its offset and the reason', async () => {
    const broken = Buffer.from(log[1]!);
    broken.writeInt8(9, 16);
    const { values, stopped, nextOffset } = await read(6, (offset) => ({
      highWatermark: 6,
      bytes: pageOf([log[0]!, broken, ...log.slice(2)], offset),
    }));
    expect(values).toEqual(['a', 'b']);
    expect(nextOffset).toBe(2);
    expect(stopped).toContain('at offset 2 of 6');
    expect(stopped).toContain('magic 9');
  });

  test('waits for a follower with an old high watermark', async () => {
    let answers = 0;
    const { values, stopped } = await read(6, (offset) => {
      answers++;
      const known = answers < 4 ? 2 : 6;
      return { highWatermark: known, bytes: offset < known ? pageOf(log, offset, 1) : Buffer.of() };
    });
    expect(stopped).toBeNull();
    expect(values).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('asks again for a batch above the high watermark', async () => {
    let answers = 0;
    const { values, stopped } = await read(2, () => ({ highWatermark: answers++ * 2, bytes: log[0]! }));
    expect({ values, stopped }).toEqual({ values: ['a', 'b'], stopped: null });
  });

  test('stops after a while without new records', async () => {
    const { values, stopped, nextOffset } = await read(6, (offset) => ({
      highWatermark: 2,
      bytes: offset < 2 ? log[0]! : Buffer.of(),
    }));
    expect(values).toEqual(['a', 'b']);
    expect(nextOffset).toBe(2);
    expect(stopped).toContain('returns no more records');
  });

  test("stops after a while with Kafka's error", async () => {
    const corrupt = await read(6, () => ({ errorCode: 2, highWatermark: -1, bytes: Buffer.of() }));
    expect(corrupt.stopped).toContain('CORRUPT_MESSAGE');
    expect(corrupt.isSilent).toBe(false);
  });

  test('waits half a minute for a broker that was frozen', async () => {
    let isFrozen = true;
    const { values } = await read(2, () => {
      if (!isFrozen) return { highWatermark: 2, bytes: log[0]! };
      isFrozen = false;
      vi.advanceTimersByTime(30_000);
      throw new Error('timed out');
    });
    expect(values).toEqual(['a', 'b']);
  });

  test('stops after a while without a response, and reports the broker as silent', async () => {
    const silent = await read(6, () => {
      throw new Error('timed out');
    });
    expect(silent).toMatchObject({ nextOffset: 0, isSilent: true });
    expect(silent.stopped).toContain('timed out');
  });
});
