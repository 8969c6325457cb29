/** The topics of a pipeline, from where they ended when the test began. */

import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import type { Admin } from '../../kafka/admin.ts';
import { endOffsets, readAll } from '../../kafka/final-reader.ts';
import type { LogRecord } from '../../kafka/partition-reader.ts';
import type { RawRecord } from '../../kafka/record-batches.ts';
import type { TopicSpec } from '../../kafka/topics.ts';
import type { PipelineRecord } from './records.ts';

export interface PipelineTopic {
  name: string;
  /** By partition. */
  firstOffsets: ReadonlyMap<number, number>;
  /** Reads the committed records. @throws EnvironmentError if a partition cannot be read to its end */
  read(onRecord: (record: RawRecord, partition: number) => void): Promise<void>;
}

/** Each partition of the output needs a connection, and ten requests a second. */
const maxPartitions = 200;
const knownWithinMs = 30_000;

/**
 * @param shape for a topic that does not exist
 * @throws UsageError if it does not exist and has no shape, or is too large
 */
export async function requireTopic(
  admin: Admin,
  name: string,
  shape?: Omit<TopicSpec, 'name'>,
): Promise<void> {
  const { length } = (await admin.topicState(name)).partitions;
  if (length > maxPartitions)
    throw new UsageError(`${name} has ${length} partitions; a pipeline's topic can have ${maxPartitions}`);
  if (length > 0) return;
  if (shape === undefined) throw new UsageError(`there is no topic ${name}, or the login may not see it`);
  await admin.createTopic({ name, ...shape });
}

export async function openTopic(admin: Admin, name: string): Promise<PipelineTopic> {
  const findEnds = async () => {
    const ends = await endOffsets(admin, name);
    return ends.size > 0 && ends;
  };
  // Brokers learn of a new topic a moment after it is created.
  const firstOffsets = await waitUntil(findEnds, { atMostMs: knownWithinMs });
  if (firstOffsets === false) throw new EnvironmentError(`the brokers do not know the topic ${name}`);
  return {
    name,
    firstOffsets,
    async read(onRecord) {
      const decode = (raw: RawRecord) => ({ value: '', corrupted: false, raw });
      const onRead = ({ raw, partition }: LogRecord) => raw && onRecord(raw, partition);
      const partitions = await readAll(admin, name, onRead, 'read_committed', { decode, firstOffsets });
      const unread = partitions.find(({ stopped }) => stopped !== null);
      if (unread !== undefined)
        throw new EnvironmentError(
          `partition ${unread.partition} of ${name} cannot be read ${unread.stopped}`,
        );
    },
  };
}

export const toPipelineRecord = ({ key, value, headers = {} }: RawRecord): PipelineRecord => ({
  key,
  value,
  headers,
});
