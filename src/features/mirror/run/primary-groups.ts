/**
 * The consumer groups in the primary cluster. They commit twice a second, and a record counts as processed
 * when its offset is committed. So whatever a group reads again is due to MirrorMaker.
 */
import { brokerConnections } from '../../../kafka/requests/broker-connections.ts';
import { followTopic } from '../../../kafka/requests/follow-topic.ts';
import { requestCommit, sendToCoordinator } from '../../../kafka/requests/group-offsets.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit } from '../../../model/history/clock.ts';
import { type GroupName, laggingByMs, mapGroups } from '../model.ts';
import { clientId, decodeId, firstOffsets } from './records.ts';

export interface PrimaryGroups extends AsyncDisposable {
  /** The group reads the topic from its beginning. */
  start(group: GroupName): void;
  /** Whether the group has offsets, and has processed at least this many records. */
  hasProcessed(group: GroupName, records: number): boolean;
  stop(): Promise<void>;
}

const commitEveryMs = 500;

export async function openPrimaryGroups(
  { access, topic, groupIds }: { access: Access; topic: string; groupIds: Record<GroupName, string> },
  emit: Emit,
): Promise<PrimaryGroups> {
  const received: { partition: number; offset: number; id: number; atMs: number }[] = [];
  const follower = await followTopic(
    { access, topic, clientId },
    firstOffsets,
    ({ offset, value }, partition) =>
      received.push({ partition, offset, id: decodeId(value)!, atMs: performance.now() }),
    () => {},
  );
  const connections = brokerConnections(access, { clientId, requestTimeoutMs: 2_000 });
  /** How many of the received records each group has processed; -1 before its first commit. */
  const processed = mapGroups(() => -1);
  const running: Promise<void>[] = [];
  const end = new AbortController();

  const consume = async (group: GroupName) => {
    const offsets = new Map(firstOffsets);
    const groupId = groupIds[group];
    while (!end.signal.aborted) {
      const dueMs = performance.now() - (group === 'lagging' ? laggingByMs : 0);
      const from = Math.max(0, processed[group]);
      const due = received.slice(from).filter(({ atMs }) => atMs <= dueMs);
      for (const { partition, offset } of due) offsets.set(partition, offset + 1);
      try {
        await sendToCoordinator(connections, groupId, (each) => requestCommit(each, groupId, topic, offsets));
        processed[group] = from + due.length;
        if (due.length > 0)
          emit({ kind: 'mirror-read', group, region: 'primary', ids: due.map(({ id }) => id) });
      } catch {
        // The next commit includes these records.
      }
      await pause(commitEveryMs, end.signal);
    }
  };
  const stop = async () => {
    end.abort();
    await Promise.all([...running, follower.stop()]);
    await connections.close();
  };
  return {
    start: (group) => void running.push(consume(group)),
    hasProcessed: (group, records) => processed[group] >= records,
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
