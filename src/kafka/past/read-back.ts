/** Reads what has become of the entries of the ledger, from every replica that is in sync. */

import { EnvironmentError } from '../../base/errors.ts';
import { namePartition } from '../../model/cluster/partitions.ts';
import type { BodyOf } from '../../model/history/entry.ts';
import type { Admin } from '../requests/admin.ts';
import { registeredBrokers } from '../requests/administration.ts';
import { describeConfig } from '../requests/configuration.ts';
import { endOffsets } from '../requests/final-reader.ts';
import { isTransactionHanging } from '../requests/open-transactions.ts';
import { listOffsets, logPositions } from '../requests/partition-offsets.ts';
import { decodeText, readLog } from '../requests/partition-reader.ts';
import { fetchClusterState } from '../requests/partitions.ts';
import { retryRequest } from '../requests/request.ts';
import { type Office, settingsPlace } from './operations.ts';

type Read = BodyOf<'past-read' | 'past-unread' | 'past-hanging'>;

export async function readBack({ admin, ledger }: Office): Promise<Read[]> {
  const ofTopics = Map.groupBy(ledger.entries, ({ topic }) => topic);
  const reads = Array.from(ofTopics, async ([topic, entries]): Promise<Read[]> => {
    try {
      return topic === settingsPlace.topic
        ? await readSettings(
            admin,
            entries.map(({ key }) => key),
          )
        : await readTopic(admin, topic, new Set(entries.map(({ partition }) => partition)));
    } catch (error) {
      if (!(error instanceof EnvironmentError)) throw error;
      return [{ kind: 'past-unread', topic, why: error.message }];
    }
  });
  return (await Promise.all(reads)).flat();
}

async function readSettings(admin: Admin, keys: readonly string[]): Promise<Read[]> {
  return await Array.fromAsync(await registeredBrokers(admin), async (broker): Promise<Read> => {
    const config = await describeConfig(admin, { broker });
    const values = Object.fromEntries(keys.map((key) => [key, String(config.get(key)?.value)]));
    return { kind: 'past-read', ...settingsPlace, broker, values };
  });
}

async function readTopic(admin: Admin, topic: string, indexes: ReadonlySet<number>): Promise<Read[]> {
  const { connections } = admin;
  const isolation = 'read_committed';
  const highWatermarks = await endOffsets(admin, topic);
  const ends = await endOffsets(admin, topic, isolation);
  const blocked = [...ends].filter(([partition, end]) => end < highWatermarks.get(partition)!);
  if (blocked.length > 0)
    return await Array.fromAsync(
      blocked,
      async ([partition, offset]): Promise<Read> =>
        (await isTransactionHanging(admin, topic, partition))
          ? { kind: 'past-hanging', topic, partition, offset }
          : { kind: 'past-unread', topic, why: 'a transaction has not ended' },
    );
  const { brokers, partitions } = await retryRequest('the cluster cannot be described', () =>
    connections.sendToAny(fetchClusterState),
  );
  const own = [...partitions.values()].filter((each) => each.topic === topic);
  const starts = await listOffsets({ brokers, connections }, own, () => logPositions.logStart);

  const readPartition = async (partition: number): Promise<Read[]> => {
    const read = { kind: 'past-read', topic, partition } as const;
    const state = partitions.get(namePartition(topic, partition));
    if (state === undefined) return [{ ...read, broker: null, values: {} }];
    const span = { start: starts.get(state.name)?.offset, end: ends.get(partition)!, isolation } as const;
    const replicas = state.isr
      .filter((broker) => brokers.has(broker))
      .map(async (broker): Promise<Read> => {
        const source = { server: brokers.get(broker)!, topic, topicId: state.topicId, partition };
        const values: Record<string, string> = {};
        const apply = ({ key, value }: { key?: string; value: string }): void => {
          if (value === '') delete values[key!];
          else values[key!] = value;
        };
        const { stopped } = await readLog(connections, source, span, apply, decodeText);
        return stopped === null
          ? { ...read, broker, values }
          : { kind: 'past-unread', topic, why: `broker ${broker} stopped ${stopped}` };
      });
    return await Promise.all(replicas);
  };
  return (await Promise.all(Array.from(indexes, readPartition))).flat();
}
