/** The consumer groups after the switch. Real members join, so Kafka decides where each group resumes. */
import { allSettledOrThrow, waitUntil } from '../../../base/promises.ts';
import { kafkajsConsumer } from '../../../kafka/clients/kafkajs-consumer.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { type GroupName, groupNames, mapGroups, type OffsetReset } from '../model.ts';
import { collectInto, readId } from './records.ts';

export interface StandbyGroups extends AsyncDisposable {
  /** The groups that have not read all records below these offsets (by partition). */
  listBehind(offsets: ReadonlyMap<number, number>): GroupName[];
}

interface Place {
  access: Access;
  topic: string;
  groupIds: Record<GroupName, string>;
  offsetReset: OffsetReset;
}

const fetchesWithinMs = 30_000;

/** Returns when each group has found the offsets at which it resumes. */
export async function startStandbyGroups(
  { access, topic, groupIds, offsetReset }: Place,
  emit: Emit,
  signal: AbortSignal,
): Promise<StandbyGroups> {
  await using cleanUp = new AsyncDisposableStack();
  const positions = mapGroups(() => new Map<number, number>());
  const join = async (group: GroupName) => {
    const report = collectInto<number>((ids) => emit({ kind: 'mirror-read', group, region: 'standby', ids }));
    let hasFetched = false;
    const { close } = await kafkajsConsumer({
      access,
      topic,
      signal,
      groupId: groupIds[group],
      readUncommitted: false,
      fromBeginning: offsetReset === 'earliest',
      // As in the Java client. A busy machine needs longer than kafkajs's own second to connect.
      settings: { maxWaitTimeInMs: '500', connectionTimeout: '10000' },
      onDelivery(delivery) {
        const id = readId(delivery);
        if (id !== undefined) report(id);
      },
      onPosition: (partition, nextOffset) => positions[group].set(partition, nextOffset),
      onFetch() {
        hasFetched = true;
      },
      onGroup() {},
    });
    cleanUp.defer(close);
    await waitUntil(async () => hasFetched, { atMostMs: fetchesWithinMs, signal });
  };
  await allSettledOrThrow(groupNames.map(join));
  const resources = cleanUp.move();
  return {
    listBehind: (offsets) =>
      groupNames.filter((group) =>
        [...offsets].some(([partition, end]) => (positions[group].get(partition) ?? 0) < end),
      ),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
