import { sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { namePartition } from './partitions.ts';
import { requestTimeoutMs, sendTo } from './request.ts';

/**
 * While a partition is reassigned, the metadata lists its old replicas and its new ones together.
 * @returns by partition name, the smaller of the two replication factors; nothing without a controller, or
 *   without the permission to describe the cluster
 */
export async function fetchReassignments(connections: BrokerConnections): Promise<Map<string, number>> {
  const response = await sendTo(connections, 'controller', (connection) =>
    sendRequest(connection, 'ListPartitionReassignments', requestTimeoutMs, null),
  ).catch(() => undefined);
  return new Map(
    (response?.topics ?? []).flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, replicas, addingReplicas, removingReplicas }) => [
        namePartition(name, partitionIndex),
        replicas.length - Math.max(addingReplicas.length, removingReplicas.length),
      ]),
    ),
  );
}
