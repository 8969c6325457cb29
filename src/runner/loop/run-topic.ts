import type { FaultContext } from '../../faults/fault.ts';
import { isCoordinated } from '../../kafka/requests/group-offsets.ts';
import { nameResources } from '../../kafka/requests/own-resources.ts';
import type { TopicSpec } from '../../kafka/requests/topics.ts';
import { waitForFullIsr } from '../conditions.ts';

export interface RunTopic {
  topic: string;
  group: string;
  /** By partition, where the records of the run begin; by default at 0. */
  firstOffsets?: ReadonlyMap<number, number>;
  /** For further topics. Missing in a cluster in which the run must not create any. */
  shape?: Omit<TopicSpec, 'name'>;
}

const inSyncWithinMs = 120_000;

/** Creates the topic, unless the cluster comes with one. */
export async function provideTopic(
  { cluster: { watched }, admin, signal }: Omit<FaultContext, 'topic'>,
  shape: Omit<TopicSpec, 'name'>,
  { consumer = true }: { consumer?: boolean | undefined },
): Promise<RunTopic> {
  const { topic, group } = watched ?? nameResources();
  if (watched === undefined) await admin.createTopic({ name: topic, ...shape });
  // Kafka creates its topic for groups on the first request; without this one, the consumer would wait for
  // it.
  if (consumer) await isCoordinated(admin.connections, group, topic);
  if (watched !== undefined) return { topic, group, firstOffsets: watched.firstOffsets };
  await waitForFullIsr(admin, topic, inSyncWithinMs, signal);
  return { topic, group, shape };
}
