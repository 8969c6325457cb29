import { waitUntil } from '../../../base/promises.ts';
import { followTopic } from '../../../kafka/requests/follow-topic.ts';
import type { RawRecord } from '../../../kafka/requests/record-batches.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { OnResult, Sink } from './sink.ts';
import { type ServiceTopic, toServiceRecord } from './topics.ts';

const passTo =
  (onResult: OnResult) =>
  (raw: RawRecord, partition: number): void =>
    onResult(toServiceRecord(raw), { partition, offset: raw.offset });

/** Reads a topic that a service writes, with `read_committed`. */
export async function openTopicSink(
  topic: ServiceTopic,
  { access, emit }: { access: Access; emit: Emit },
  onResult: OnResult,
): Promise<Sink> {
  const source = { access, topic: topic.name, clientId: 'kafka-chaos-output-observer' };
  const follower = await followTopic(source, topic.firstOffsets, passTo(onResult), (waitedMs, partition) =>
    emit({ kind: 'output-blocked', partition, waitedMs: Math.ceil(waitedMs) }),
  );
  return {
    async followNewPartitions() {
      follower.include((await topic.findEnds()).keys());
    },
    // An open transaction hides the committed records behind it.
    async reachEnd(atMostMs, signal) {
      const ends = await topic.findEnds();
      follower.include(ends.keys());
      return await waitUntil(async () => follower.hasReached(ends), { atMostMs, signal });
    },
    async readAgain(onRead) {
      await follower.stop();
      await topic.read('read_committed', passTo(onRead));
    },
    stop: follower.stop,
  };
}
