/** The topics of a service, from where they ended when the test began. */

import { EnvironmentError, UsageError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { endOffsets, readAll } from '../../../kafka/requests/final-reader.ts';
import type { Isolation } from '../../../kafka/requests/log-requests.ts';
import type { LogRecord } from '../../../kafka/requests/partition-reader.ts';
import type { RawRecord } from '../../../kafka/requests/record-batches.ts';
import { errorNamesOf, retryRequest } from '../../../kafka/requests/request.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import { findEndpoint, hasInputCommand } from '../endpoint.ts';
import type { ServiceRecord } from './records.ts';

export interface ServiceTopic {
  name: string;
  /** By partition. */
  firstOffsets: ReadonlyMap<number, number>;
  /** The high watermarks, by partition. @throws EnvironmentError if the brokers do not tell them */
  findEnds(): Promise<Map<number, number>>;
  /** @throws EnvironmentError if a partition cannot be read to its end */
  read(isolation: Isolation, onRecord: (record: RawRecord, partition: number) => void): Promise<void>;
}

/** Each partition of the output needs a connection, and several requests a second. */
export const maxPartitions = 200;
const knownWithinMs = 30_000;
/** Each attempt looks up the leaders again, and resumes where the previous one stopped. */
const readAttempts = 3;

/** All topics that the user has named. */
export function listTopics(
  named: Partial<Record<'input' | 'output' | 'deadLetters', string | readonly string[] | undefined>>,
): string[] {
  const { input = [], output = [], deadLetters = [] } = named;
  return [findEndpoint(input) || hasInputCommand({ input }) ? [] : input, output, deadLetters].flat();
}

/**
 * @param shape for a topic that does not exist
 * @throws UsageError if it does not exist and has no shape, or is too large
 */
export async function requireTopic(
  admin: Admin,
  name: string,
  shape?: Omit<TopicSpec, 'name'>,
): Promise<void> {
  const { partitions } = await retryRequest(`topic ${name} cannot be described`, () =>
    admin.topicState(name),
  );
  const { length } = partitions;
  if (length > maxPartitions)
    throw new UsageError(
      `${name} has ${length} partitions, but a topic of the service can have at most ${maxPartitions}`,
    );
  if (length > 0) return;
  if (shape === undefined)
    throw new UsageError(`topic ${name} does not exist, or the Kafka user has no permission to describe it`);
  try {
    await admin.createTopic({ name, ...shape, partitions: Math.min(shape.partitions, maxPartitions) });
  } catch (error) {
    // The broker that was asked had not learned of the topic yet.
    if (!errorNamesOf((error as Error).cause).includes('TOPIC_ALREADY_EXISTS')) throw error;
  }
}

export async function openTopic(
  admin: Admin,
  name: string,
  at: 'beginning' | 'end' = 'end',
): Promise<ServiceTopic> {
  /**
   * A broker does not know a topic for a moment after its creation, or after its own start. That is no empty
   * topic.
   */
  const askUntilKnown = async <T>(ask: () => Promise<T[]>): Promise<T[]> => {
    const findPartitions = async () => {
      const partitions = await ask();
      return partitions.length > 0 && partitions;
    };
    const partitions = await waitUntil(findPartitions, { atMostMs: knownWithinMs });
    if (partitions === false)
      throw new EnvironmentError(`topic ${name} is missing from the metadata of the brokers`);
    return partitions;
  };
  const findEnds = async () => new Map(await askUntilKnown(async () => [...(await endOffsets(admin, name))]));
  const firstOffsets = at === 'end' ? await findEnds() : new Map<number, number>();
  return {
    name,
    firstOffsets,
    findEnds,
    async read(isolation, onRecord) {
      const decode = (raw: RawRecord) => ({ value: '', corrupted: false, raw });
      const onRead = ({ raw, partition }: LogRecord) => raw && onRecord(raw, partition);
      const next = new Map(firstOffsets);
      for (let attempt = 1; ; attempt++) {
        const partitions = await askUntilKnown(() =>
          readAll(admin, name, onRead, isolation, { decode, firstOffsets: next }),
        );
        const unread = partitions.find(({ stopped }) => stopped !== null);
        if (unread === undefined) return;
        if (attempt === readAttempts)
          throw new EnvironmentError(
            `partition ${unread.partition} of ${name} cannot be read ${unread.stopped}`,
          );
        for (const { partition, endOffset } of partitions) next.set(partition, endOffset);
      }
    },
  };
}

export const countMostPartitions = (topics: readonly ServiceTopic[]): number =>
  Math.max(1, ...topics.map(({ firstOffsets }) => firstOffsets.size));

export const toServiceRecord = ({ key, value, headers = {} }: RawRecord): ServiceRecord => ({
  key,
  value,
  headers,
});
