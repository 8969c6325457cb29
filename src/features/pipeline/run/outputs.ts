/** Reads the output of a pipeline with `read_committed`, and finds the inputs in it. */
import { crc32 } from 'node:zlib';
import { waitUntil } from '../../../base/promises.ts';
import { followTopic } from '../../../kafka/requests/follow-topic.ts';
import type { RawRecord } from '../../../kafka/requests/record-batches.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { PipelineRecord, RecordFormat } from './records.ts';
import type { Shape } from './shape.ts';
import { type PipelineTopic, toPipelineRecord } from './topics.ts';

interface OutputOptions {
  access: Access;
  topic: PipelineTopic;
  format: RecordFormat;
  shape: Shape;
  onOutput(output: BodyOf<'output'>): void;
  /** For a record without the id of an input. */
  onForeign(): void;
  onBlocked(blocked: BodyOf<'output-blocked'>): void;
}

export type Outputs = Awaited<ReturnType<typeof followOutputs>>;

export async function followOutputs(options: OutputOptions) {
  const { access, topic, format, shape, onOutput, onForeign, onBlocked } = options;
  /** Only for a function that checks them. */
  const kept: PipelineRecord[] = [];
  const lastOffsets = new Map<number, number>();
  /**
   * The user's function may fail for records of others, such as tombstones. `ownCount` are those with the id
   * of an input.
   */
  const unreadable: { count: number; ownCount: number; error?: unknown } = { count: 0, ownCount: 0 };
  const report = (raw: RawRecord, partition: number, wanted?: ReadonlySet<number>) => {
    const record = toPipelineRecord(raw);
    // Histories are shared, so they get nothing of the content.
    const output = { kind: 'output', partition, offset: raw.offset, key: crc32(raw.key) } as const;
    if (format.check !== undefined) {
      kept.push(record);
      return onOutput({ ...output, numbers: [] });
    }
    const numbers = format.findInOutput(record).filter((number) => wanted?.has(number) ?? true);
    if (numbers.length === 0) return onForeign();
    const defect = shape.inspect(record, numbers, format.hasFind ? undefined : format.findPlace(record));
    onOutput({ ...output, numbers, ...(defect && { defect }) });
  };
  const source = { access, topic: topic.name, clientId: 'kafka-chaos-output-observer' };
  const onRecord = (raw: RawRecord, partition: number) => {
    lastOffsets.set(partition, raw.offset);
    try {
      report(raw, partition);
    } catch (error) {
      unreadable.count++;
      unreadable.error ??= error;
      if (format.findPlace(toPipelineRecord(raw)) === undefined) onForeign();
      else unreadable.ownCount++;
    }
  };
  const follower = await followTopic(source, topic.firstOffsets, onRecord, (waitedMs, partition) =>
    onBlocked({ kind: 'output-blocked', partition, waitedMs: Math.ceil(waitedMs) }),
  );
  return {
    topic: topic.name,
    kept,
    unreadable,
    hasAny: () => lastOffsets.size > 0,
    /** @returns a function that says whether each partition with outputs has got a new one since */
    expectEverywhere() {
      const before = [...lastOffsets];
      return async () =>
        lastOffsets.size > 0 && before.every(([partition, offset]) => lastOffsets.get(partition)! > offset);
    },
    /** An application can add partitions when it starts, and a change can, too. */
    async followNewPartitions() {
      follower.include((await topic.findEnds()).keys());
    },
    /**
     * An open transaction hides the committed records behind it.
     * @returns whether all records until now were read in time
     */
    async reachEnd(atMostMs: number, signal: AbortSignal): Promise<boolean> {
      const ends = await topic.findEnds();
      follower.include(ends.keys());
      return await waitUntil(async () => follower.hasReached(ends), { atMostMs, signal });
    },
    /** After an unclean election, new records can have offsets that were read before. */
    async searchAgain(numbers: ReadonlySet<number>): Promise<void> {
      await follower.stop();
      // The function may have failed for the missing ones.
      if (unreadable.count > 0) throw unreadable.error;
      await topic.read('read_committed', (raw, partition) => report(raw, partition, numbers));
    },
    stop: follower.stop,
  };
}
