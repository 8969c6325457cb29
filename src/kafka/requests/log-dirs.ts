/**
 * The log directories of a broker: their state, their replicas, and their free space. The request needs the
 * permission to describe the cluster.
 */
import { posix } from 'node:path';
import type { Connection } from '@platformatic/kafka';
import type { Admin } from './admin.ts';
import { type ResponseOf, sendRequest } from './apis.ts';
import { getResponse, sendWithRetries } from './request.ts';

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
