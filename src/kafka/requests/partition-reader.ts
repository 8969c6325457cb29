/** Reads the log of a partition from its first offset to a given offset, from one broker. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrokerConnections } from './broker-connections.ts';
import { fetchPage, type Isolation, type Source } from './log-requests.ts';
import { type Delivery, decodePayload, type Payload, payloadBytes } from './payload.ts';
import { type RawRecord, type RecordBatch, readBatches, visibleBatches } from './record-batches.ts';
import { errorNamesOf } from './request.ts';
import { ThrottledError } from './throttling.ts';

export interface LogRecord extends Delivery {
  /** The leader epoch in which the record was appended. */
  leaderEpoch: number;
  key?: string;
  /** Only if `decode` keeps it. */
  raw?: RawRecord;
}

/** Reads the content of a record. The default expects the payloads of kafka-chaos. */
export type Decode = (record: RawRecord) => Payload & Pick<LogRecord, 'key' | 'raw'>;

/** For records of other programs. */
export const decodeText: Decode = ({ key, value }) => ({
  key: key.toString(),
  value: value.toString(),
  corrupted: false,
});

export interface Progress {
  /** Everything below this offset has been read. */
  nextOffset: number;
  /** Why reading stopped early; null if it reached the end. */
  stopped: string | null;
  /** Whether the broker stopped responding: the remaining records are unknown, not missing. */
  isSilent: boolean;
}

/** Reading stops after this time without new records. */
const noProgressMs = 10_000;
/**
 * The same for a broker that does not answer: after a pause or a network failure, TCP can need half a minute.
 */
const silenceMs = 60_000;
const pauseMs = 100;
const noMoreRecords = 'the broker returns no more records';

/**
 * Hands every record from `start` to below `end` to `onRecord`, in order. Waits for records that are not
 * visible yet.
 *
 * Reading continues after a damaged batch. All its records count as corrupted, because a client that verifies
 * the checksum gets none of them. If none can be parsed, one empty record stands for the batch.
 */
export async function readLog(
  connections: BrokerConnections,
  source: Source,
  { start = 0, end, isolation }: { start?: number | undefined; end: number; isolation: Isolation },
  onRecord: (record: LogRecord) => void,
  decode: Decode = ({ value }) => decodePayload(value),
): Promise<Progress> {
  let next = start;
  let progressAtMs = performance.now();
  let obstacle = noMoreRecords;
  let isSilent = false;
  /** The offset of the last answer that could not be read. */
  let unreadableAt = -1;
  while (next < end) {
    const from = next;
    try {
      const page = await connections.send(source.server, (connection) =>
        fetchPage(connection, source, from, isolation),
      );
      const { batches, unreadable } = readBatches(page.bytes, page.highWatermark);
      const visible = visibleBatches(batches, page.abortedTransactions);
      for (const record of visible.flatMap((batch) => recordsOf(batch, decode))) {
        // The first batch of a page may begin before the requested offset.
        if (record.offset < from || record.offset >= end) continue;
        onRecord({ partition: source.partition, ...record });
      }
      next = Math.max(next, (batches.at(-1)?.lastOffset ?? -1) + 1);
      obstacle = unreadable ?? noMoreRecords;
      isSilent = false;
      if (unreadable !== null && next === from) {
        // Kafka takes the high watermark before it reads the log, so new batches can be above it, but only
        // once.
        if (unreadableAt === from) break;
        unreadableAt = from;
      }
    } catch (error) {
      obstacle = errorNamesOf(error).join(', ') || (error as Error).message;
      isSilent = errorNamesOf(error).length === 0;
      if (error instanceof ThrottledError) await sleep(Math.min(error.throttleMs, silenceMs));
    }
    if (next > from) progressAtMs = performance.now();
    else if (performance.now() - progressAtMs >= (isSilent ? silenceMs : noProgressMs)) break;
    else await sleep(pauseMs);
  }
  if (next >= end) return { nextOffset: next, stopped: null, isSilent: false };
  return { nextOffset: next, stopped: `at offset ${next} of ${end}: ${obstacle}`, isSilent };
}

/** Whether the record before `end` is still there, and is none of kafka-chaos. */
export async function isLastRecordForeign(
  connections: BrokerConnections,
  source: Source,
  end: number,
): Promise<boolean> {
  if (end === 0) return false;
  try {
    const page = await connections.send(source.server, (connection) =>
      fetchPage(connection, source, end - 1, 'read_uncommitted'),
    );
    const records = readBatches(page.bytes, page.highWatermark).batches.flatMap((batch) => batch.records);
    return (
      records.length === 0 ||
      records.some(({ value }) => value.length !== payloadBytes || decodePayload(value).corrupted)
    );
  } catch (error) {
    if (errorNamesOf(error).includes('OFFSET_OUT_OF_RANGE')) return false;
    throw error;
  }
}

function recordsOf({ firstOffset, leaderEpoch, isDamaged, records }: RecordBatch, decode: Decode) {
  if (isDamaged && records.length === 0) {
    return [{ offset: firstOffset, value: '', corrupted: true, leaderEpoch }];
  }
  return records.map((record) => {
    const payload = decode(record);
    return { offset: record.offset, leaderEpoch, ...payload, corrupted: payload.corrupted || isDamaged };
  });
}
