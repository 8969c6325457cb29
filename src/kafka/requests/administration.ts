import type { Connection } from '@platformatic/kafka';
import { EnvironmentError } from '../../base/errors.ts';
import type { Mode } from '../../model/cluster/mode.ts';
import type { Admin, PartitionState } from './admin.ts';
import { sendRequest } from './apis.ts';
import { findCoordinator } from './group-offsets.ts';
import { platformatic } from './libraries.ts';
import { metadataLog } from './quorum.ts';
import {
  acceptOnRetry,
  errorNamesOf,
  fetchMetadata,
  requestTimeoutMs,
  retryRequest,
  sendWithRetries,
  transientErrors,
} from './request.ts';

/** The id of the active controller; null if it is unknown, or no broker responds. */
export async function activeController(admin: Admin, mode: Mode): Promise<number | null> {
  try {
    const controller = await admin.connections.sendToAny((connection) =>
      describeController(connection, mode),
    );
    return controller?.id ?? null;
  } catch (error) {
    if (error instanceof platformatic.ResponseError) throw error;
    return null;
  }
}

/**
 * The active controller as one broker sees it, which may be outdated; null if the broker knows none. The
 * epoch is the quorum's leader epoch. In ZooKeeper mode brokers do not report an epoch (null).
 */
export async function describeController(
  connection: Connection,
  mode: Mode,
): Promise<{ id: number; epoch: number | null } | null> {
  if (mode === 'zk') {
    const { controllerId } = await fetchMetadata(connection, []);
    return controllerId < 0 ? null : { id: controllerId, epoch: null };
  }
  try {
    const { topics } = await sendRequest(connection, 'DescribeQuorum', [metadataLog]);
    const { leaderId, leaderEpoch } = topics[0]!.partitions[0]!;
    return leaderId < 0 ? null : { id: leaderId, epoch: leaderEpoch };
  } catch (error) {
    const isTransient = errorNamesOf(error).every((name) => transientErrors.has(name));
    if (error instanceof platformatic.ResponseError && isTransient) return null;
    throw error;
  }
}

/**
 * The id of the broker that coordinates a consumer group or a transactional id; null while there is none. The
 * first request ever makes Kafka create the internal topic, so it returns null.
 */
export async function coordinator(
  admin: Admin,
  kind: 'group' | 'transaction',
  key: string,
): Promise<number | null> {
  return await retryRequest(`the coordinator of ${kind} ${key} cannot be found`, async () => {
    try {
      return (await findCoordinator(admin.connections, kind, key)).broker;
    } catch (error) {
      if (errorNamesOf(error).includes('COORDINATOR_NOT_AVAILABLE')) return null;
      throw error;
    }
  });
}

/** @throws EnvironmentError if there is no such partition */
export async function partitionState(
  admin: Admin,
  topic: string,
  partition: number,
): Promise<PartitionState> {
  const { partitions } = await retryRequest(`topic ${topic} cannot be described`, () =>
    admin.topicState(topic),
  );
  const found = partitions.find((each) => each.partition === partition);
  if (found === undefined) throw new EnvironmentError(`topic ${topic} has no partition ${partition}`);
  return found;
}

/**
 * Starts to move a partition to other brokers, and returns before it is moved.
 * @param replicas broker ids, the preferred leader first; null cancels the move
 */
export async function reassign(
  admin: Admin,
  topic: string,
  partition: number,
  replicas: readonly number[] | null,
): Promise<void> {
  const moves = [
    { name: topic, partitions: [{ partitionIndex: partition, replicas: replicas && [...replicas] }] },
  ];
  const failure = `partition ${partition} cannot be reassigned to ${replicas?.join(',') ?? 'its earlier brokers'}`;
  await sendWithRetries(admin.connections, 'controller', failure, (connection) =>
    sendRequest(connection, 'AlterPartitionReassignments', requestTimeoutMs, true, moves),
  );
}

export async function isReassigning(admin: Admin, topic: string, partition: number): Promise<boolean> {
  const wanted = [{ name: topic, partitionIndexes: [partition] }];
  const failure = `reassignments of partition ${partition} cannot be listed`;
  const { topics } = await sendWithRetries(admin.connections, 'controller', failure, (connection) =>
    sendRequest(connection, 'ListPartitionReassignments', requestTimeoutMs, wanted),
  );
  return topics.length > 0;
}

/** Makes the preferred replica of a partition its leader. Kafka refuses this if it is the leader already. */
export async function electPreferred(admin: Admin, topic: string, partition: number): Promise<void> {
  const failure = `the preferred replica of partition ${partition} cannot be elected`;
  const elect = acceptOnRetry('ELECTION_NOT_NEEDED', (connection) =>
    sendRequest(connection, 'ElectLeaders', topic, partition, requestTimeoutMs),
  );
  await sendWithRetries(admin.connections, 'controller', failure, elect);
}

/** Makes the preferred replica of every partition its leader. @param names of topics; by default all */
export async function restoreLeaders(admin: Admin, names: string[] | null = null): Promise<void> {
  const { topics } = await admin.connections.sendToAny((connection) => fetchMetadata(connection, names));
  for (const { name, partitions } of topics) {
    const moved = partitions.filter(({ leaderId, replicaNodes }) => leaderId !== replicaNodes[0]);
    for (const { partitionIndex } of moved) await electPreferred(admin, name!, partitionIndex);
  }
}

/** The ids of the brokers that are registered and not fenced, in ascending order. */
export async function registeredBrokers(admin: Admin): Promise<number[]> {
  const { brokers } = await sendWithRetries(
    admin.connections,
    'any',
    'the cluster cannot be described',
    (connection) => sendRequest(connection, 'DescribeCluster', false, 1),
  );
  return brokers.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
}

/** Removes a broker from the cluster's registry, dead or alive. KRaft only. */
export async function unregisterBroker(admin: Admin, id: number): Promise<void> {
  const unregister = acceptOnRetry('BROKER_ID_NOT_REGISTERED', (connection) =>
    sendRequest(connection, 'UnregisterBroker', id),
  );
  await sendWithRetries(admin.connections, 'any', `broker ${id} cannot be unregistered`, unregister);
}
