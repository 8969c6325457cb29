/**
 * Fetch requests whose response keeps the bytes that the broker sent. The library's Fetch decodes all batches
 * at once and checks no checksum, so one damaged batch would hide all others. Schema:
 * clients/src/main/resources/common/message/Fetch*.json in Kafka.
 */
import type { Reader } from '@platformatic/kafka';
import type { fetchV4, fetchV11, fetchV13 } from '@platformatic/kafka/apis';
import { defer } from '../../base/defer.ts';
import { codecs, platformatic } from './libraries.ts';
import type { AbortedTransaction } from './record-batches.ts';
import { ThrottledError } from './throttling.ts';

/** A response holds whole batches, and at least one batch if there is any. */
export interface FetchedPage {
  highWatermark: number;
  abortedTransactions: AbortedTransaction[];
  bytes: Buffer;
}

/** From this version on, a request has the id of a topic instead of its name. */
export const firstVersionWithIds = 13;
const isFlexible = (version: number) => version >= 12;

function parseResponse(_: number, key: number, version: number, reader: Reader): FetchedPage[] {
  const isCompact = isFlexible(version);
  const readItems = <T>(read: (index: number) => T) =>
    reader.readArray((_, index) => read(index), isCompact, isCompact);
  const errors: Record<string, [number, null]> = {};
  const note = (path: string, code: number) => {
    if (code !== 0) errors[path] = [code, null];
  };
  const throttleMs = reader.readInt32();
  if (version >= 7) {
    note('/', reader.readInt16());
    reader.readInt32(); // session_id
  }
  const pages = readItems((i) => {
    if (version >= firstVersionWithIds) reader.readUUID();
    else reader.readString(isCompact);
    return readItems((j): FetchedPage => {
      reader.readInt32(); // partition_index
      note(`/responses/${i}/partitions/${j}`, reader.readInt16());
      const highWatermark = Number(reader.readInt64());
      reader.readInt64(); // last_stable_offset
      if (version >= 5) reader.readInt64(); // log_start_offset
      const abortedTransactions = readItems(() => ({
        producerId: reader.readInt64(),
        firstOffset: Number(reader.readInt64()),
      }));
      if (version >= 11) reader.readInt32(); // preferred_read_replica
      return { highWatermark, abortedTransactions, bytes: reader.readBytes(isCompact) };
    });
  });
  if (Object.keys(errors).length > 0) throw new platformatic.ResponseError(key, version, errors, pages);
  if (pages.length === 0 && throttleMs > 0) throw new ThrottledError(throttleMs);
  return pages.flat();
}

function keepBytes({
  api: { key, version },
  createRequest,
}: typeof fetchV4 | typeof fetchV11 | typeof fetchV13) {
  const hasTags = isFlexible(version);
  return {
    api: platformatic.createAPI<fetchV13.FetchRequest, FetchedPage[]>(
      key,
      version,
      createRequest,
      parseResponse,
      hasTags,
      hasTags,
    ),
  };
}

export const rawFetchV13 = defer(() => keepBytes(codecs.fetchV13));
export const rawFetchV11 = defer(() => keepBytes(codecs.fetchV11));
export const rawFetchV4 = defer(() => keepBytes(codecs.fetchV4));
