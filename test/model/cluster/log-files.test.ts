import { describe, expect, it } from 'vitest';
import {
  findCheckpointedOffset,
  findEndOffset,
  findLastRecords,
  findLastTransaction,
} from '../../../src/model/cluster/log-files.ts';

describe('findLastRecords', () => {
  it('returns the records of the last batch, after its header of 61 bytes', () => {
    const segment = Buffer.concat([batch(10), batch(20)]);
    expect(findLastRecords(segment)).toEqual({ start: 61 + 10 + 61, end: 61 + 10 + 61 + 20 });
  });
  it('ignores an incomplete batch, which a crash can leave', () => {
    const segment = Buffer.concat([batch(10), batch(20).subarray(0, -1)]);
    expect(findLastRecords(segment)).toEqual({ start: 61, end: 71 });
  });
  it('returns undefined for an empty segment and for zeros', () => {
    expect(findLastRecords(Buffer.alloc(0))).toBeUndefined();
    expect(findLastRecords(Buffer.alloc(1_000))).toBeUndefined();
  });
});

describe('findEndOffset', () => {
  it('returns the offset after the last record of the last complete batch', () => {
    const last = batch(20);
    last.writeBigInt64BE(4_711n, 0);
    last.writeInt32BE(8, 23);
    expect(findEndOffset(Buffer.concat([batch(10), last]))).toBe(4_720);
    expect(findEndOffset(Buffer.concat([last, batch(10).subarray(0, -1)]))).toBe(4_720);
  });
  it('returns undefined for a segment without a batch', () => {
    expect(findEndOffset(Buffer.alloc(1_000))).toBeUndefined();
  });
});

describe('findLastTransaction', () => {
  const header = Buffer.alloc(16);

  it('finds the transaction before the zeros at the end of the log', () => {
    const log = Buffer.concat([header, transaction(5), transaction(7), Buffer.alloc(100)]);
    const start = 16 + (12 + 5 + 1) + 12;
    expect(findLastTransaction(log)).toEqual({ start, end: start + 7 });
  });
  it('returns undefined for a log without transactions', () => {
    expect(findLastTransaction(Buffer.concat([header, Buffer.alloc(100)]))).toBeUndefined();
  });
  it('stops at an invalid length', () => {
    const log = Buffer.concat([header, transaction(5), Buffer.alloc(100, 0xff)]);
    expect(findLastTransaction(log)).toEqual({ start: 28, end: 33 });
  });
});

describe('findCheckpointedOffset', () => {
  it("finds the offset in the topic's first line", () => {
    const text = '0\n3\nother 0 11\neffects 1 4711\neffects 0 12\n';
    const part = findCheckpointedOffset(Buffer.from(text), 'effects');
    expect(text.slice(part!.start, part!.end)).toBe('4711');
  });
  it('returns undefined for an unknown topic', () => {
    expect(findCheckpointedOffset(Buffer.from('0\n0\n'), 'effects')).toBeUndefined();
  });
});

/** A record batch with a valid length. */
function batch(recordsBytes: number): Buffer {
  const content = Buffer.alloc(61 + recordsBytes, 1);
  content.writeInt32BE(content.length - 12, 8);
  return content;
}

function transaction(bytes: number): Buffer {
  const content = Buffer.alloc(12 + bytes + 1, 1);
  content.writeInt32BE(bytes, 8);
  content.write('B', content.length - 1);
  return content;
}
