/** Where the clients of a run send their requests, and how. */

import type { Acks as WireAcks } from '../../kafka/requests/attempt.ts';
import type { Access } from '../../model/cluster/access.ts';
import { type Cluster, isExisting } from '../../model/cluster/cluster.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import { type Acks, countProbedPartitions } from '../experiment/workload.ts';
import type { Scene } from '../loop/scene.ts';
import { planIntervals } from '../loop/warm-up.ts';

/** Requests that wait in an outage take the memory and the connections of the brokers. */
const gentleInFlight = 4;
export const onTheWire: Record<Acks, WireAcks> = { all: -1, 1: 1, 0: 0 };

export const listPartitions = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

export const findBrokerIn =
  ({ topology }: Cluster, access: Access) =>
  (server: string) =>
    findNodes(topology, 'broker')[access.bootstrapServers.indexOf(server)]?.id;

/** The options of every client that writes to the probed partitions. */
export function describeTarget({ cluster, topic, experiment, record }: Scene) {
  const access = cluster.clientAccess;
  const partitions = listPartitions(countProbedPartitions(experiment.topic.partitions, cluster.topology));
  const brokerAt = cluster.watched?.brokerAt ?? findBrokerIn(cluster, access);
  return { access, topic, partitions, brokerAt, record };
}

/** The options of a probe. */
export function describeProbe(scene: Scene) {
  const { workload } = scene.experiment;
  const target = describeTarget(scene);
  return {
    ...target,
    intervalMs: planIntervals(scene).firstMs,
    acks: onTheWire[workload.acks],
    isolation: `read_${workload.isolation}`,
    giveUpAfterMs: workload.probeTimeoutMs,
    ...(isExisting(scene.cluster) && { isGentle: true, maxInFlight: gentleInFlight }),
  } as const;
}
