/**
 * Parses record batches one by one, so that a damaged batch does not hide the others. Format: "Record Batch"
 * in Kafka's docs, and before Kafka 0.11 "Old Message Format" (magic 0 and 1).
 *
 * Neither brokers nor the client libraries used here verify the checksum on reads, so it is verified here. It
 * covers a batch from its attributes on.
 */
import { crc32 } from 'node:zlib';
import type { Reader } from '@platformatic/kafka';
import { platformatic } from './libraries.ts';

export interface RecordBatch {
  firstOffset: number;
  /** For a damaged batch this is a guess, unless another batch follows. */
  lastOffset: number;
  leaderEpoch: number;
  producerId: bigint;
  isTransactional: boolean;
  isControl: boolean;
  /** The checksum is wrong: a client that verifies it rejects the whole batch. */
  isDamaged: boolean;
  /** For a damaged batch, the records that can still be parsed. */
  records: RawRecord[];
}

export interface RawRecord {
  offset: number;
  key: Buffer;
  /** Empty for a record without a value. */
  value: Buffer;
  /** Missing for a record without any. */
  headers?: Record<string, Buffer>;
}

const at = {
  length: 8,
  leaderEpoch: 12,
  magic: 16,
  checksum: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  producerId: 43,
  recordCount: 57,
  records: 61,
} as const;
const currentMagic = 2;

/**
 * Parses the batches of a fetch response. A broker may truncate the last batch, but never the first; a
 * truncated batch is left out.
 *
 * Parsing stops at an invalid header, and `unreadable` gives the reason.
 */
export function readBatches(
  bytes: Buffer,
  highWatermark: number,
): { batches: RecordBatch[]; unreadable: string | null } {
  const batches: RecordBatch[] = [];
  let begin = 0;
  while (begin + at.checksum <= bytes.length) {
    const previous = batches.at(-1);
    const offset = Number(bytes.readBigInt64BE(begin));
    const magic = bytes.readInt8(begin + at.magic);
    const length = at.leaderEpoch + bytes.readInt32BE(begin + at.length);
    const sent = bytes.length - begin;
    const place =
      previous === undefined ? 'the first batch' : `the batch after offset ${previous.lastOffset}`;
    const invalid = (reason: string) => ({
      batches,
      unreadable: `the header of ${place} is damaged: ${reason}`,
    });
    if (magic < 0 || magic > currentMagic) return invalid(`magic ${magic} instead of ${currentMagic}`);
    if (offset <= (previous?.firstOffset ?? -1) || offset >= highWatermark)
      return invalid(`offset ${offset}, with a high watermark of ${highWatermark}`);
    const headerLength = magic === currentMagic ? at.records : at.checksum;
    if (length < headerLength || (previous === undefined && length > sent))
      return invalid(`length ${length} bytes, but the response contains only ${sent} bytes`);
    if (length > sent) break;
    const read = magic === currentMagic ? readBatch : readOldBatch;
    const batch = read(bytes.subarray(begin, begin + length), offset);
    if (previous?.isDamaged) previous.lastOffset = batch.firstOffset - 1;
    batches.push(batch);
    begin += length;
  }
  return { batches, unreadable: null };
}

/**
 * @returns the offset after the last complete batch of a fetch response, without reading any record;
 *   undefined if it has none
 */
export function findNextOffset(bytes: Buffer): number | undefined {
  let next: number | undefined;
  for (let begin = 0; begin + at.records <= bytes.length;) {
    const end = begin + at.leaderEpoch + bytes.readInt32BE(begin + at.length);
    if (end > bytes.length || end < begin + at.records) break;
    next = Number(bytes.readBigInt64BE(begin)) + bytes.readInt32BE(begin + at.lastOffsetDelta) + 1;
    begin = end;
  }
  return next;
}

/**
 * Searches a fetch response for the record with this offset. A `missing` record may be in a later response.
 */
export function findRecord(bytes: Buffer, offset: number): 'found' | 'damaged' | 'missing' {
  // The newest record can be above the high watermark: Kafka reads the log after it.
  const { batches, unreadable } = readBatches(bytes, Number.POSITIVE_INFINITY);
  const batch = batches.find(({ lastOffset }) => lastOffset >= offset);
  if (batch === undefined ? unreadable !== null : batch.isDamaged) return 'damaged';
  return batch?.records.some((record) => record.offset === offset) ? 'found' : 'missing';
}

function readBatch(bytes: Buffer, firstOffset: number): RecordBatch {
  const attributes = bytes.readInt16BE(at.attributes);
  const lastOffsetDelta = bytes.readInt32BE(at.lastOffsetDelta);
  const isDamaged = platformatic.crc32c(bytes.subarray(at.attributes)) !== bytes.readUInt32BE(at.checksum);
  const records = parseRecords(bytes, attributes, firstOffset);
  // A producer writes a record for each offset. Compaction removes some, but keeps the last offset delta.
  const isPlausible = !isDamaged || lastOffsetDelta === bytes.readInt32BE(at.recordCount) - 1;
  return {
    firstOffset,
    lastOffset: firstOffset + (isPlausible ? Math.max(0, lastOffsetDelta) : 0),
    leaderEpoch: bytes.readInt32BE(at.leaderEpoch),
    producerId: bytes.readBigInt64BE(at.producerId),
    isTransactional: (attributes & platformatic.IS_TRANSACTIONAL) !== 0,
    isControl: (attributes & platformatic.IS_CONTROL) !== 0,
    isDamaged: isDamaged || records === undefined,
    records: records ?? [],
  };
}

/** @returns undefined if the bytes do not hold exactly the number of records in the header */
function parseRecords(bytes: Buffer, attributes: number, firstOffset: number): RawRecord[] | undefined {
  const count = bytes.readInt32BE(at.recordCount);
  const compression = attributes & platformatic.IS_COMPRESSED;
  try {
    const data = bytes.subarray(at.records);
    return readRecords(compression === 0 ? data : decompress(data, compression), count, firstOffset);
  } catch {
    return undefined;
  }
}

const decompress = (bytes: Buffer, compression: number) =>
  platformatic.compressionsAlgorithmsByBitmask[compression]!.decompressSync(bytes);

/** The library's own function does not notice damage, and may then read without end. */
function readRecords(bytes: Buffer, count: number, firstOffset: number): RawRecord[] {
  const records: RawRecord[] = [];
  const reader = platformatic.Reader.from(bytes);
  for (let i = 0; i < count; i++) {
    const length = reader.readVarInt();
    const end = reader.position + length;
    reader.readInt8(); // attributes
    reader.readVarInt64(); // timestamp_delta
    const offset = firstOffset + reader.readVarInt();
    const key = reader.readVarIntBytes() ?? Buffer.of();
    const value = reader.readVarIntBytes() ?? Buffer.of();
    const isAscending = offset > (records.at(-1)?.offset ?? firstOffset - 1);
    if (!isAscending || reader.position > end || end > bytes.length) {
      throw new RangeError(`record ${i} is damaged`);
    }
    const headers = readHeaders(reader, end);
    records.push({ offset, key, value, ...(headers.length > 0 && { headers: Object.fromEntries(headers) }) });
    reader.position = end;
  }
  if (reader.remaining > 0) throw new RangeError(`${reader.remaining} bytes are left over`);
  return records;
}

function readHeaders(reader: Reader, end: number): [string, Buffer][] {
  const headers: [string, Buffer][] = [];
  for (let left = reader.readVarInt(); left > 0 && reader.position < end; left--)
    headers.push([String(reader.readVarIntBytes()), reader.readVarIntBytes() ?? Buffer.of()]);
  return headers;
}

/**
 * Reads a message of magic 0 or 1. It can hold a compressed set of messages, and has the offset of the last
 * one.
 */
function readOldBatch(bytes: Buffer, lastOffset: number): RecordBatch {
  const batch = { leaderEpoch: -1, producerId: -1n, isTransactional: false, isControl: false, lastOffset };
  try {
    const records = readMessages(bytes);
    return { ...batch, firstOffset: records[0]!.offset, isDamaged: false, records };
  } catch {
    return { ...batch, firstOffset: lastOffset, isDamaged: true, records: [] };
  }
}

function readMessages(bytes: Buffer): RawRecord[] {
  const records: RawRecord[] = [];
  const reader = platformatic.Reader.from(bytes);
  while (reader.remaining > 0) {
    const offset = Number(reader.readInt64());
    const length = reader.readInt32();
    const end = reader.position + length;
    const checksum = reader.readUnsignedInt32();
    if (crc32(bytes.subarray(reader.position, end)) !== checksum) throw new RangeError('wrong checksum');
    const magic = reader.readInt8();
    const compression = reader.readInt8() & platformatic.IS_COMPRESSED;
    if (magic === 1) reader.readInt64(); // timestamp
    const key = reader.readBytes(false);
    const value = reader.readBytes(false);
    if (compression === 0) {
      records.push({ offset, key, value });
      continue;
    }
    const messages = readMessages(decompress(value, compression));
    // With magic 1, the offsets inside are relative.
    const base = magic === 1 ? offset - messages.at(-1)!.offset : 0;
    for (const message of messages) records.push({ ...message, offset: base + message.offset });
  }
  return records;
}

/** The records of an aborted transaction range from this offset to the producer's next control batch. */
export interface AbortedTransaction {
  producerId: bigint;
  firstOffset: number;
}

/**
 * Drops control batches and batches of aborted transactions. Brokers send both to every consumer; filtering
 * is the client's job. Damaged batches stay, because their header may be wrong.
 * @param aborted as listed in the fetch response; empty for a reader of uncommitted records
 */
export function visibleBatches(
  batches: readonly RecordBatch[],
  aborted: readonly AbortedTransaction[],
): RecordBatch[] {
  const upcoming = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  const aborting = new Set<bigint>();
  return batches.filter(({ isDamaged, isControl, isTransactional, producerId, lastOffset }) => {
    if (isDamaged) return true;
    while (upcoming.length > 0 && upcoming[0]!.firstOffset <= lastOffset)
      aborting.add(upcoming.shift()!.producerId);
    if (isControl) aborting.delete(producerId);
    return !isControl && !(isTransactional && aborting.has(producerId));
  });
}
