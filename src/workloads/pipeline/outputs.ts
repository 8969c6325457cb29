/** Reads the output of a pipeline with `read_committed`, and finds the inputs in it. */
import { crc32 } from 'node:zlib';
import { waitUntil } from '../../base/promises.ts';
import type { Access } from '../../cluster/access.ts';
import type { BodyOf } from '../../history/entry.ts';
import type { Admin } from '../../kafka/admin.ts';
import { endOffsets } from '../../kafka/final-reader.ts';
import { followTopic } from '../../kafka/follow-topic.ts';
import type { RawRecord } from '../../kafka/record-batches.ts';
import type { PipelineRecord, RecordFormat } from './records.ts';
import { type PipelineTopic, toPipelineRecord } from './topics.ts';

interface OutputOptions {
  access: Access;
  admin: Admin;
  topic: PipelineTopic;
  format: RecordFormat;
  onOutput(output: BodyOf<'output'>): void;
}

export type Outputs = Awaited<ReturnType<typeof followOutputs>>;

export async function followOutputs({ access, admin, topic, format, onOutput }: OutputOptions) {
  /** Only for a function that checks them. */
  const kept: PipelineRecord[] = [];
  const lastOffsets = new Map<number, number>();
  /** The user's function may fail for records of others, such as tombstones. */
  const unreadable: { count: number; error?: unknown } = { count: 0 };
  const report = (raw: RawRecord, partition: number, wanted?: ReadonlySet<number>) => {
    const record = toPipelineRecord(raw);
    if (format.check !== undefined) kept.push(record);
    const found = format.check === undefined ? format.findInOutput(record) : [];
    const numbers = found.filter((number) => wanted?.has(number) ?? true);
    // Histories are shared, so they get nothing of the content.
    if (numbers.length > 0 || format.check !== undefined)
      onOutput({ kind: 'output', numbers, partition, offset: raw.offset, key: crc32(raw.key) });
  };
  const source = { access, topic: topic.name, clientId: 'kafka-chaos-output-observer' };
  const follower = await followTopic(source, topic.firstOffsets, (raw, partition) => {
    lastOffsets.set(partition, raw.offset);
    try {
      report(raw, partition);
    } catch (error) {
      unreadable.count++;
      unreadable.error ??= error;
    }
  });
  return {
    kept,
    unreadable,
    hasAny: () => lastOffsets.size > 0,
    /** @returns a function that says whether each partition with outputs has got a new one since */
    expectEverywhere() {
      const before = [...lastOffsets];
      return async () =>
        lastOffsets.size > 0 && before.every(([partition, offset]) => lastOffsets.get(partition)! > offset);
    },
    /** An application can add partitions when it starts. */
    async followNewPartitions() {
      follower.include((await admin.topicState(topic.name)).partitions.map(({ partition }) => partition));
    },
    /** An open transaction hides the committed records behind it. @returns whether all records until now were read in time */
    async reachEnd(atMostMs: number, signal: AbortSignal): Promise<boolean> {
      const ends = await endOffsets(admin, topic.name);
      follower.include(ends.keys());
      return await waitUntil(async () => follower.hasReached(ends), { atMostMs, signal });
    },
    /** After an unclean election, new records can have offsets that were read before. */
    async searchAgain(numbers: ReadonlySet<number>): Promise<void> {
      await follower.stop();
      // The function may have failed for the missing ones.
      if (unreadable.count > 0) throw unreadable.error;
      await topic.read((raw, partition) => report(raw, partition, numbers));
    },
    stop: follower.stop,
  };
}
