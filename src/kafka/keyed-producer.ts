/** Sends records with keys and headers to several topics. Like the probe, it sends each record once. */
import { murmur2 } from '@platformatic/kafka';
import type { Access } from '../cluster/access.ts';
import { sendRequest } from './apis.ts';
import type { Attempt } from './attempt.ts';
import { connectToLeaders } from './leaders.ts';
import { retryRequest } from './request.ts';

interface KeyedRecord {
  topic: string;
  key: Buffer;
  value: Buffer;
  headers: Readonly<Record<string, Buffer>>;
}

export interface KeyedProducer {
  choosePartition(record: KeyedRecord): number;
  send(record: KeyedRecord & { partition: number }): Promise<Attempt>;
  close(): Promise<void>;
}

const giveUpAfterMs = 2_000;
/** For each topic and broker, so that topics with many partitions leave room in the budget. */
const maxConnections = 4;

/** As the Java client chooses it. */
export const partitionOfKey = (key: Buffer | string, partitions: number): number =>
  (murmur2(key) & 0x7fffffff) % partitions;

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
  return {
    choosePartition: ({ topic, key }) => partitionOfKey(key, topics.get(topic)!),
    send: (record) =>
      leaders.get(record.topic)!.attempt(record.partition, async (connection) => {
        const headers = new Map(
          Object.entries(record.headers).map(([name, value]) => [Buffer.from(name), value]),
        );
        const answer = await sendRequest(connection, 'Produce', -1, giveUpAfterMs, [{ ...record, headers }]);
        if (typeof answer === 'boolean') return { outcome: 'unknown' };
        return { outcome: 'ok', offset: Number(answer.responses[0]!.partitionResponses[0]!.baseOffset) };
      }),
    async close() {
      await Promise.all([...leaders.values()].map((each) => each.close()));
    },
  };
}
