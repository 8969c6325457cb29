/**
 * What the brokers report about the topic of the load: how much of it each one has, and how much space is
 * left.
 */

import { sum } from 'd3-array';
import type { Admin, PartitionState } from '../../../kafka/requests/admin.ts';
import { fetchLogDirectories, type LogDirectories } from '../../../kafka/requests/log-dirs.ts';
import type { BrokerReplicas } from '../events.ts';
import type { Disk } from './disk-space.ts';

export interface ReplicaSample {
  /** Every broker that has a replica. */
  brokers: BrokerReplicas[];
  disks: Disk[];
}

/** @throws Error if no broker answers */
export async function sampleReplicas(admin: Admin, topic: string): Promise<ReplicaSample> {
  const { brokers, partitions } = await admin.topicState(topic);
  const answers = await Promise.all(
    brokers.map(async ({ id, server }) => {
      const directories = await admin.connections
        .send(server, (connection) => fetchLogDirectories(connection, topic, partitions.length))
        .catch(() => undefined);
      return [id, directories] as const;
    }),
  );
  const getShare = (broker: number) =>
    partitions.filter(({ replicas }) => replicas.includes(broker)).length / partitions.length;
  return {
    brokers: describeBrokers(partitions, new Map(answers)),
    disks: answers.flatMap(([broker, directories]) =>
      (directories?.disks ?? []).map((disk) => ({ broker, share: getShare(broker), ...disk })),
    ),
  };
}

/** @param online the brokers in the metadata, each with its answer if it gave one */
export function describeBrokers(
  partitions: readonly PartitionState[],
  online: ReadonlyMap<number, LogDirectories | undefined>,
): BrokerReplicas[] {
  const getSize = (broker: number, { partition }: PartitionState) =>
    online.get(broker)?.sizes.get(partition) ?? 0;
  const getLargest = (state: PartitionState) => Math.max(...state.replicas.map((id) => getSize(id, state)));
  return [...new Set(partitions.flatMap(({ replicas }) => replicas))].map((id) => {
    const own = partitions.filter(({ replicas }) => replicas.includes(id));
    const behind = own.filter(({ isr }) => !isr.includes(id));
    const hasAnswered = online.get(id) !== undefined;
    return {
      id,
      isOnline: online.has(id),
      outOfSync: behind.length,
      bytes: hasAnswered ? sum(own, (each) => getSize(id, each)) : null,
      missingBytes: hasAnswered ? sum(behind, (each) => getLargest(each) - getSize(id, each)) : null,
    };
  });
}
