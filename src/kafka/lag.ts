/** The lag of consumer groups: how many records they have not committed yet. */
import { listOffsetsV7 } from '@platformatic/kafka';
import type { Admin } from './admin.ts';
import { fetchOffsets, listGroups, sendToCoordinator } from './group-offsets.ts';
import { isOwn } from './own-resources.ts';
import { fetchMetadata, formatServer } from './request.ts';

const newest = -1n;

/** @returns the sum over all partitions, by group; at most `most` groups, in alphabetical order */
export async function readLags({ connections }: Admin, most: number): Promise<Map<string, number>> {
  const { brokers, topics } = await connections.sendToAny((connection) => fetchMetadata(connection, null));
  const servers = new Map(brokers.map((broker) => [broker.nodeId, formatServer(broker)]));
  const lists = await Promise.all(servers.values().map((server) => connections.send(server, listGroups)));
  const groups = lists.flat().filter((each) => !isOwn(each));
  const committed = new Map<string, Awaited<ReturnType<typeof fetchOffsets>>>();
  for (const group of groups.sort().slice(0, most)) {
    const offsets = await sendToCoordinator(connections, group, (each) => fetchOffsets(each, group));
    committed.set(group, offsets);
  }

  const wanted = new Set(
    [...committed.values()].flat().map(({ topic, partition }) => `${topic}/${partition}`),
  );
  const partitions = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId }) => ({ topic: name!, partition: partitionIndex, leaderId })),
  );
  const read = partitions.filter(({ topic, partition }) => wanted.has(`${topic}/${partition}`));
  const ends = new Map<string, number>();
  for (const [leader, own] of Map.groupBy(read, ({ leaderId }) => leaderId)) {
    const server = servers.get(leader);
    if (server === undefined) continue;
    const request = [...Map.groupBy(own, ({ topic }) => topic)].map(([name, all]) => ({
      name,
      partitions: all.map(({ partition }) => ({
        partitionIndex: partition,
        currentLeaderEpoch: -1,
        timestamp: newest,
      })),
    }));
    const response = await connections.send(server, (connection) =>
      listOffsetsV7.api.async(connection, -1, 0, request),
    );
    for (const { name, partitions } of response.topics) {
      for (const { partitionIndex, offset } of partitions)
        ends.set(`${name}/${partitionIndex}`, Number(offset));
    }
  }
  return new Map(
    [...committed].flatMap(([group, offsets]) => {
      const lags = offsets.map(({ topic, partition, offset }) => {
        const end = ends.get(`${topic}/${partition}`);
        return end === undefined ? 0 : Math.max(0, end - offset);
      });
      return lags.length === 0 ? [] : [[group, lags.reduce((sum, each) => sum + each, 0)]];
    }),
  );
}
