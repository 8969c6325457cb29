/** Reads the output of a pipeline with `read_committed`, and finds the inputs in it. */
import { crc32 } from 'node:zlib';
import { waitUntil } from '../../base/promises.ts';
import type { Access } from '../../cluster/access.ts';
import type { EventBody } from '../../history/entry.ts';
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
  onOutput(output: Extract<EventBody, { kind: 'output' }>): void;
  onError(error: unknown): void;
}

export type Outputs = Awaited<ReturnType<typeof followOutputs>>;

export async function followOutputs({ access, admin, topic, format, onOutput, onError }: OutputOptions) {
  /** Only for a function that checks them. */
  const kept: PipelineRecord[] = [];
  let lastMs = -Infinity;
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
    lastMs = performance.now();
    try {
      report(raw, partition);
    } catch (error) {
      onError(error);
    }
  });
  return {
    kept,
    /** For how long the topic has had no new record, in ms; Infinity before the first. */
    getSilenceMs: () => performance.now() - lastMs,
    /** An open transaction hides the committed records behind it. @returns whether all records until now were read in time */
    async reachEnd(atMostMs: number, signal: AbortSignal): Promise<boolean> {
      const ends = await endOffsets(admin, topic.name);
      return await waitUntil(async () => follower.hasReached(ends), { atMostMs, signal });
    },
    /** After an unclean election, new records can have offsets that were read before. */
    async searchAgain(numbers: ReadonlySet<number>): Promise<void> {
      await follower.stop();
      await topic.read((raw, partition) => report(raw, partition, numbers));
    },
    stop: follower.stop,
  };
}
