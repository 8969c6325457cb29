/** Sends records with keys and headers to several topics. Like the probe, it sends each record once. */

import type { Connection } from '@platformatic/kafka';
import type { Access } from '../../model/cluster/access.ts';
import { namePartition } from '../../model/cluster/partitions.ts';
import { sendRequest } from './apis.ts';
import { type Attempt, overBudget } from './attempt.ts';
import { connectToLeaders, type Leaders } from './leaders.ts';
import { platformatic } from './libraries.ts';
import { retryRequest } from './request.ts';

interface KeyedRecord {
  topic: string;
  key: Buffer;
  value: Buffer;
  headers: Readonly<Record<string, Buffer>>;
}

/** A missing key or value is written as null. */
type PlacedRecord = Pick<KeyedRecord, 'topic' | 'headers'> & Partial<KeyedRecord> & { partition: number };

export interface KeyedProducer {
  choosePartition(record: KeyedRecord): number;
  send(record: PlacedRecord): Promise<Attempt>;
  close(): Promise<void>;
}

const giveUpAfterMs = 2_000;
/** For each topic and broker, so that topics with many partitions leave room in the budget. */
const maxConnections = 8;
/** Well below the default of `message.max.bytes`. */
const maxBatchBytes = 100_000;

/** As the Java client chooses it. */
export const partitionOfKey = (key: Buffer | string, partitions: number): number =>
  (platformatic.murmur2(key) & 0x7fffffff) % partitions;

/** @param topics the number of partitions, by topic */
export async function openKeyedProducer(
  access: Access,
  clientId: string,
  topics: ReadonlyMap<string, number>,
): Promise<KeyedProducer> {
  const connect = async (topic: string) => {
    const open = () =>
      connectToLeaders({ access, clientId, topic, giveUpAfterMs, isGentle: true, maxConnections });
    return [topic, await retryRequest(`the leaders of topic ${topic} cannot be found`, open)] as const;
  };
  const leaders = new Map(await Promise.all([...topics.keys()].map(connect)));
  const senders = new Map<string, KeyedProducer['send']>();
  return {
    choosePartition: ({ topic, key }) => partitionOfKey(key, topics.get(topic)!),
    send(record) {
      const name = namePartition(record.topic, record.partition);
      return senders.getOrInsertComputed(name, () => createBatchSender(leaders.get(record.topic)!))(record);
    },
    async close() {
      await Promise.all([...leaders.values()].map((each) => each.close()));
    },
  };
}

/**
 * Sends the records of one partition. Each record starts an attempt, and an attempt that gets a connection
 * takes all waiting records along. This way, the rate does not depend on the number of connections.
 */
function createBatchSender(leaders: Leaders): KeyedProducer['send'] {
  const waiting: { record: PlacedRecord; resolve(attempt: Attempt): void }[] = [];
  return async (record) => {
    const own = { record, ...Promise.withResolvers<Attempt>() };
    waiting.push(own);
    const batch: typeof waiting = [];
    const attempt = await leaders.attempt(record.partition, async (connection) => {
      batch.push(...waiting.splice(0, Math.ceil(maxBatchBytes / (record.value?.length ?? 0))));
      return batch.length === 0
        ? overBudget
        : await produce(
            connection,
            batch.map((each) => each.record),
          );
    });
    const { offset } = attempt;
    for (const [i, { resolve }] of batch.entries())
      resolve({ ...attempt, ...(offset !== undefined && { offset: offset + i }) });
    const ofUnsent = batch.length === 0 ? attempt : overBudget;
    const canGoWithNext = ofUnsent === overBudget && waiting.at(-1) !== own;
    if (!canGoWithNext)
      for (const { resolve } of waiting.splice(0, waiting.indexOf(own) + 1)) resolve(ofUnsent);
    return await own.promise;
  };
}

async function produce(connection: Connection, records: readonly PlacedRecord[]): Promise<Attempt> {
  const messages = records.map((record) => ({
    ...(record as KeyedRecord & PlacedRecord),
    headers: new Map(Object.entries(record.headers).map(([name, value]) => [Buffer.from(name), value])),
  }));
  const answer = await sendRequest(connection, 'Produce', -1, giveUpAfterMs, messages);
  if (typeof answer === 'boolean') return { outcome: 'unknown' };
  return { outcome: 'ok', offset: Number(answer.responses[0]!.partitionResponses[0]!.baseOffset) };
}
