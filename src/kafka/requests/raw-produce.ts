/**
 * Produce requests with a batch that is already encoded. The library encodes every record of every request,
 * which the load cannot afford.
 */
import { randomBytes } from 'node:crypto';
import type { Writer } from '@platformatic/kafka';
import type { produceV3, produceV7 } from '@platformatic/kafka/apis';
import { defer } from '../../base/defer.ts';
import { codecs, platformatic } from './libraries.ts';

const allReplicas = -1;

/** Versions 3 to 8 have the same request. */
function createRequest(topic: string, partition: number, batch: Buffer, timeoutMs: number): Writer {
  return platformatic.Writer.create()
    .appendString(null, false) // transactional_id
    .appendInt16(allReplicas)
    .appendInt32(timeoutMs)
    .appendInt32(1) // topics
    .appendString(topic, false)
    .appendInt32(1) // partitions
    .appendInt32(partition)
    .appendBytes(batch, false);
}

function takeBatch({ api: { key, version }, parseResponse }: typeof produceV3 | typeof produceV7) {
  type Request = Parameters<typeof createRequest>;
  return {
    api: platformatic.createAPI<Request, produceV7.ProduceResponse>(
      key,
      version,
      createRequest,
      parseResponse,
      false,
      false,
    ),
  };
}

export const rawProduceV7 = defer(() => takeBatch(codecs.produceV7));
export const rawProduceV3 = defer(() => takeBatch(codecs.produceV3));

/** Below the default of `message.max.bytes`. */
const maxBatchBytes = 1_000_000;
/** The most that a record needs besides its value. */
const recordOverheadBytes = 13;
const checksumAt = 17;
const attributesAt = 21;

export interface BatchEncoder {
  /** How many records fit into a batch. */
  maxRecords: number;
  encode(records: number): Buffer;
}

/**
 * Encodes records with random values once. Every batch consists of the first of them, so only its header is
 * new.
 */
export function createBatchEncoder(valueBytes: number): BatchEncoder {
  const maxRecords = Math.max(1, Math.floor(maxBatchBytes / (valueBytes + recordOverheadBytes)));
  const records = Array.from(
    { length: maxRecords },
    (_, offset) =>
      platformatic.createRecord({ topic: '', value: randomBytes(valueBytes), timestamp: 0n }, offset, 0n)
        .buffer,
  );
  const bytes = Buffer.concat(records);
  const ends = [0];
  for (const { length } of records) ends.push(ends.at(-1)! + length);
  return {
    maxRecords,
    encode(count) {
      const now = BigInt(Date.now());
      const afterLength = platformatic.Writer.create()
        .appendInt32(-1) // partition_leader_epoch
        .appendInt8(2) // magic
        .appendInt32(0) // crc
        .appendInt16(0) // attributes
        .appendInt32(count - 1) // last_offset_delta
        .appendInt64(now)
        .appendInt64(now)
        .appendInt64(-1n) // producer_id
        .appendInt16(-1) // producer_epoch
        .appendInt32(-1) // base_sequence
        .appendInt32(count).buffer;
      const start = platformatic.Writer.create()
        .appendInt64(0n)
        .appendInt32(afterLength.length + ends[count]!).buffer;
      const batch = Buffer.concat([start, afterLength, bytes.subarray(0, ends[count])]);
      batch.writeUInt32BE(platformatic.crc32c(batch.subarray(attributesAt)), checksumAt);
      return batch;
    },
  };
}
