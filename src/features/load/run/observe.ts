/** What the brokers report during the load: their replicas of its topic, their free space and CPU time. */

import { sum } from 'd3-array';
import { type Admin, openAdmin, type PartitionState } from '../../../kafka/requests/admin.ts';
import { fetchLogDirectories, type LogDirectories } from '../../../kafka/requests/log-dirs.ts';
import { type Observation, pause } from '../../../kafka/workloads/observers/observation.ts';
import { type Cluster, listMembers } from '../../../model/cluster/cluster.ts';
import type { BrokerReplicas } from '../events.ts';
import type { Disk } from './disk-space.ts';

const replicasEveryMs = 500;
const requestTimeoutMs = 2_000;
const cpusEveryMs = 3_000;

export async function observeReplicas(
  { access }: Cluster,
  topic: string,
  { emit, signal }: Observation,
  onSample: (sample: ReplicaSample) => void,
): Promise<void> {
  await using admin = openAdmin(access, 'kafka-chaos-load-observer', { requestTimeoutMs });
  while (!signal.aborted) {
    const sample = await sampleReplicas(admin, topic).catch(() => undefined);
    // A broker that has just started may not know the topic yet.
    if (sample !== undefined && sample.brokers.length > 0 && !signal.aborted) {
      emit({ kind: 'load-replicas', brokers: sample.brokers });
      onSample(sample);
    }
    await pause(replicasEveryMs, signal);
  }
}

export async function observeBrokerCpus(cluster: Cluster, { emit, signal }: Observation): Promise<void> {
  const { cpus } = cluster;
  while (cpus !== undefined && !signal.aborted) {
    // Docker can take a second to answer.
    const nextTurn = pause(cpusEveryMs, signal);
    const readings = listMembers(cluster, 'broker').map((node) => cpus.getUsedMs(node));
    // A broker that is being replaced has no container.
    const usedMs = await Promise.all(readings).catch(() => undefined);
    if (usedMs !== undefined && !signal.aborted) emit({ kind: 'load-cpus', usedMs });
    await nextTurn;
  }
}

interface ReplicaSample {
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
