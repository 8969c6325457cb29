import { describe, expect, test } from 'vitest';
import { decodePayload } from '../../../src/kafka/requests/payload.ts';
import {
  findRecord,
  type RecordBatch,
  readBatches,
  visibleBatches,
} from '../../../src/kafka/requests/record-batches.ts';
import { batch, withChecksum } from './fake-batches.ts';
import { javaBatches, javaRecords, oldMessages } from './java-batches.ts';

const contents = ({ records }: RecordBatch) =>
  records.map(({ offset, value }) => `${offset} ${decodePayload(value).value}`);
const three = () => [batch(0, ['a', 'b']), batch(2, ['c', 'd', 'e']), batch(5, ['f'])];
const lengthOf = (index: number) => three()[index]!.length;

describe('readBatches', () => {
  test('parses headers and records', () => {
    const fields = { leaderEpoch: 7, producerId: 42n, transactional: true };
    const { batches, unreadable } = readBatches(
      Buffer.concat([batch(3, ['a', 'b'], fields), batch(5, ['m'], { control: true })]),
      6,
    );
    expect(unreadable).toBeNull();
    expect(batches[0]).toMatchObject({
      firstOffset: 3,
      lastOffset: 4,
      leaderEpoch: 7,
      producerId: 42n,
      isTransactional: true,
      isControl: false,
      isDamaged: false,
    });
    expect(contents(batches[0]!)).toEqual(['3 a', '4 b']);
    expect(batches[1]).toMatchObject({ isControl: true, isTransactional: false });
  });

  test.each(javaBatches)('reads what the Java client wrote with codec $codec', ({ bytes }) => {
    const [{ isDamaged, records }] = readBatches(bytes, 10).batches as [RecordBatch];
    expect(isDamaged).toBe(false);
    expect(records.map(({ offset, key, value }) => [offset, `${key}`, `${value}`])).toEqual(javaRecords);
  });

  test.each(oldMessages)('reads what old clients wrote: $format', ({ bytes }) => {
    const { batches } = readBatches(bytes, 10);
    expect(batches.map(({ isDamaged }) => isDamaged)).not.toContain(true);
    expect(batches.at(-1)!.lastOffset).toBe(9);
    const records = batches.flatMap((each) => each.records);
    expect(records.map(({ offset, key, value }) => [offset, `${key}`, `${value}`])).toEqual(javaRecords);
    const damaged = Buffer.from(bytes);
    damaged[damaged.length - 1]! ^= 1;
    expect(readBatches(damaged, 10).batches.at(-1)).toMatchObject({ isDamaged: true, records: [] });
  });

  test('leaves out a truncated last batch', () => {
    const bytes = Buffer.concat(three());
    for (const length of [bytes.length - 1, bytes.length - lengthOf(2) + 5]) {
      const { batches, unreadable } = readBatches(bytes.subarray(0, length), 6);
      expect(batches.map(({ firstOffset }) => firstOffset)).toEqual([0, 2]);
      expect(unreadable).toBeNull();
    }
  });

  test('detects every flipped bit behind the checksum, and still parses the other batches', () => {
    const begin = lengthOf(0);
    const intact = Buffer.concat(three());
    const found = new Set<string>();
    for (let at = begin + 17; at < begin + lengthOf(1); at++) {
      for (let bit = 0; bit < 8; bit++) {
        const bytes = Buffer.from(intact);
        bytes[at]! ^= 1 << bit;
        const { batches, unreadable } = readBatches(bytes, 6);
        const damaged = batches.map((each) => `${each.firstOffset}-${each.lastOffset} ${each.isDamaged}`);
        const others = batches.filter(({ isDamaged }) => !isDamaged).flatMap(contents);
        found.add([unreadable, ...damaged, ...others].join(', '));
      }
    }
    // One result for all: an assertion for each bit takes seconds.
    expect([...found]).toEqual([', 0-1 false, 2-4 true, 5-5 false, 0 a, 1 b, 5 f']);
  });

  test('keeps the readable records of a damaged batch', () => {
    const bytes = batch(2, ['c', 'd', 'e']);
    bytes[bytes.length - 2]! ^= 1;
    const [damaged] = readBatches(bytes, 5).batches;
    expect(damaged!.isDamaged).toBe(true);
    expect(contents(damaged!).slice(0, 2)).toEqual(['2 c', '3 d']);
  });

  test('treats an unparsable batch with a valid checksum as damaged', () => {
    const bytes = batch(0, ['a', 'b']);
    bytes.writeInt32BE(3, 57);
    expect(readBatches(withChecksum(bytes), 2).batches).toMatchObject([{ isDamaged: true, records: [] }]);
  });

  test('stops at an invalid header and gives the reason', () => {
    const damage = (at: number, value: number) => {
      const bytes = Buffer.concat(three());
      bytes.writeInt32BE(value, lengthOf(0) + at);
      return readBatches(bytes, 6);
    };
    for (const [at, value, reason] of [
      [16, 0x09_00_00_00, 'magic 9'],
      [8, 5, 'length 17 bytes'],
      [4, 99, 'offset 99'],
      [4, 0, 'offset 0'],
    ] as const) {
      const { batches, unreadable } = damage(at, value);
      expect(batches).toHaveLength(1);
      expect(unreadable).toContain('after offset 1');
      expect(unreadable).toContain(reason);
    }
  });

  test('rejects a truncated first batch', () => {
    const bytes = batch(0, ['a']);
    bytes.writeInt32BE(1_000_000, 8);
    expect(readBatches(bytes, 1)).toMatchObject({
      batches: [],
      unreadable: expect.stringContaining('1000012'),
    });
  });
});

describe('findRecord', () => {
  test.each(javaBatches)('finds a record with codec $codec', ({ bytes }) => {
    const offsets = [4, 5, 9, 10];
    expect(offsets.map((offset) => findRecord(bytes, offset))).toEqual([
      'missing',
      'found',
      'found',
      'missing',
    ]);
  });

  test('finds no record in a damaged batch, nor behind a damaged header', () => {
    const [first, second, third] = three() as [Buffer, Buffer, Buffer];
    second[30]! ^= 1;
    third.writeInt8(9, 16);
    const bytes = Buffer.concat([first, second, third]);
    expect([1, 3, 5].map((offset) => findRecord(bytes, offset))).toEqual(['found', 'damaged', 'damaged']);
  });
});

function batchAt(firstOffset: number, fields: Partial<RecordBatch> = {}): RecordBatch {
  return {
    firstOffset,
    lastOffset: firstOffset,
    leaderEpoch: 0,
    producerId: -1n,
    isTransactional: false,
    isControl: false,
    isDamaged: false,
    records: [],
    ...fields,
  };
}
const recordOf = (producerId: bigint, offset: number) =>
  batchAt(offset, { producerId, isTransactional: true });
const endOf = (producerId: bigint, offset: number) =>
  batchAt(offset, { producerId, isTransactional: true, isControl: true });

const offsets = (batches: RecordBatch[]) => batches.map(({ firstOffset }) => firstOffset);

describe('visibleBatches', () => {
  test('drops control batches', () => {
    expect(offsets(visibleBatches([recordOf(1n, 0), endOf(1n, 1), batchAt(2)], []))).toEqual([0, 2]);
  });

  test('drops an aborted transaction, but not interleaved records of others', () => {
    const batches = [
      recordOf(1n, 0),
      recordOf(2n, 1),
      batchAt(2),
      recordOf(1n, 3),
      endOf(1n, 4),
      endOf(2n, 5),
    ];
    expect(offsets(visibleBatches(batches, [{ producerId: 1n, firstOffset: 0 }]))).toEqual([1, 2]);
  });

  test('keeps committed transactions of the same producer', () => {
    const batches = [
      ...[recordOf(1n, 0), endOf(1n, 1)],
      ...[recordOf(1n, 2), recordOf(1n, 3), endOf(1n, 4)],
      ...[recordOf(1n, 5), endOf(1n, 6)],
    ];
    expect(offsets(visibleBatches(batches, [{ producerId: 1n, firstOffset: 2 }]))).toEqual([0, 5]);
  });

  test('drops two aborted transactions of one producer, listed in any order', () => {
    const batches = [
      recordOf(1n, 0),
      endOf(1n, 1),
      recordOf(1n, 2),
      endOf(1n, 3),
      recordOf(1n, 4),
      endOf(1n, 5),
    ];
    const aborted = [
      { producerId: 1n, firstOffset: 4 },
      { producerId: 1n, firstOffset: 0 },
    ];
    expect(offsets(visibleBatches(batches, aborted))).toEqual([2]);
  });

  test('drops the rest of a transaction that began before this response', () => {
    expect(
      offsets(
        visibleBatches(
          [recordOf(1n, 10), endOf(1n, 11), recordOf(1n, 12)],
          [{ producerId: 1n, firstOffset: 3 }],
        ),
      ),
    ).toEqual([12]);
  });

  test('drops a batch in which the aborted transaction begins, but no record outside a transaction', () => {
    const batches = [{ ...recordOf(1n, 0), lastOffset: 4 }, batchAt(5, { producerId: 1n }), endOf(1n, 6)];
    expect(offsets(visibleBatches(batches, [{ producerId: 1n, firstOffset: 0 }]))).toEqual([5]);
  });

  test('keeps damaged batches', () => {
    const damaged = { ...endOf(1n, 0), isDamaged: true };
    expect(offsets(visibleBatches([damaged], [{ producerId: 1n, firstOffset: 0 }]))).toEqual([0]);
  });
});
