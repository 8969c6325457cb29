/**
 * The log directories of a broker: their state, their replicas, and their free space. The request needs the
 * permission to describe the cluster.
 */

import { posix } from 'node:path';
import type { Connection } from '@platformatic/kafka';
import { namePartition } from '../../model/cluster/partitions.ts';
import type { Admin } from './admin.ts';
import { type ResponseOf, sendRequest } from './apis.ts';
import { getResponse } from './client-errors.ts';
import { sendWithRetries } from './request.ts';

export interface LogDirectories {
  /** In bytes, by partition. */
  sizes: Map<number, number>;
  /** Empty before Kafka 3.3. */
  disks: { sizeBytes: number; freeBytes: number }[];
}

export async function fetchLogDirectories(
  connection: Connection,
  topic: string,
  partitionCount: number,
): Promise<LogDirectories> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const { results } = await sendRequest(connection, 'DescribeLogDirs', [{ name: topic, partitions }]);
  const replicas = results.flatMap(({ topics }) => topics.flatMap((each) => each.partitions));
  return {
    sizes: new Map(replicas.map((each) => [each.partitionIndex, Number(each.partitionSize)])),
    disks: results
      .filter(({ totalBytes }) => totalBytes > 0)
      .map((each) => ({ sizeBytes: Number(each.totalBytes), freeBytes: Number(each.usableBytes) })),
  };
}

export interface LogDirectory {
  /** The last part of its path. */
  name: string;
  isOnline: boolean;
  /** The partitions of the topic that have a replica in it. An offline directory reports none. */
  partitions: number[];
}

/** @throws EnvironmentError if the broker does not respond */
export async function describeLogDirectories(
  admin: Admin,
  brokerId: number,
  topic: string,
): Promise<LogDirectory[]> {
  const failure = `broker ${brokerId} did not describe its log directories`;
  const { results } = await sendWithRetries(admin.connections, brokerId, failure, async (connection) => {
    const partitions = (await admin.topicState(topic)).partitions.map(({ partition }) => partition);
    return await sendRequest(connection, 'DescribeLogDirs', [{ name: topic, partitions }]).catch(
      getResponse<ResponseOf<'DescribeLogDirs'>>,
    );
  });
  return results.map(({ logDir, errorCode, topics }) => ({
    name: posix.basename(logDir),
    isOnline: errorCode === 0,
    partitions: topics
      .flatMap((each) => each.partitions.map(({ partitionIndex }) => partitionIndex))
      .sort((a, b) => a - b),
  }));
}

/**
 * @param brokers addresses by id
 * @returns the partitions on the disks of each broker, without the brokers that do not answer or refuse to
 */
export async function listStoredReplicas(
  { connections }: Admin,
  brokers: ReadonlyMap<number, string>,
): Promise<Map<number, Set<string>>> {
  const stored = new Map<number, Set<string>>();
  // Kafka reads null as "all topics".
  const describeAll = (connection: Connection) =>
    sendRequest(connection, 'DescribeLogDirs', null as never).catch(
      getResponse<ResponseOf<'DescribeLogDirs'>>,
    );
  const ask = async ([id, server]: [number, string]): Promise<void> => {
    const { results } = await connections.send(server, describeAll).catch(() => ({ results: [] }));
    const names = results
      .flatMap(({ topics }) => topics)
      .flatMap(({ name, partitions }) => partitions.map((each) => namePartition(name, each.partitionIndex)));
    // Without the permission, a broker lists no directory.
    if (results.length > 0) stored.set(id, new Set(names));
  };
  await Promise.all(Array.from(brokers, ask));
  return stored;
}
