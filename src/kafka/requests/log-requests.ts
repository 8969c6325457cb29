/**
 * Requests for the log of one partition to one of its replicas: where it ends (ListOffsets), and its record
 * batches (Fetch).
 *
 * Any replica answers a consumer's fetch (replica id -1) of version 11 or newer, up to the high watermark
 * that it knows: KafkaApis.handleFetchRequest passes client metadata from version 11 on, so
 * FetchParams.fetchOnlyLeader is false (KIP-392; checked in 3.9 to 4.3). Only a leader with a
 * replica.selector.class may redirect to another replica.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from '@platformatic/kafka';
import { hasTopicId } from '../../model/cluster/partitions.ts';
import type { Admin, TopicState } from './admin.ts';
import { chooseVersion, findVersion, type Offer, sendRequest } from './apis.ts';
import { type FetchedPage, firstVersionWithIds } from './raw-fetch.ts';

/** Which records a reader sees: all that are replicated, or only those of committed transactions. */
export type Isolation = 'read_uncommitted' | 'read_committed';

export const isolationLevels: Readonly<Record<Isolation, number>> = {
  read_uncommitted: 0,
  read_committed: 1,
};

/** A partition, and the broker to read it from. */
export interface Source {
  server: string;
  topic: string;
  topicId: string;
  partition: number;
}

/** Finds the address of a broker; undefined if it is not in the cluster's metadata. */
export function findServer({ brokers }: TopicState, broker: number | null): string | undefined {
  return brokers.find(({ id }) => id === broker)?.server;
}

/** @throws Error if a partition has no reachable leader */
export async function findLeaders(admin: Admin, topic: string): Promise<Source[]> {
  const state = await admin.topicState(topic);
  return state.partitions.map(({ partition, leader }) => {
    const server = findServer(state, leader);
    if (server === undefined) throw new Error(`partition ${partition} has no leader to read from`);
    return { server, topic, topicId: state.topicId, partition };
  });
}

/**
 * Fetches the end offset of a partition from its leader: the high watermark, or for committed records the
 * last stable offset, which is where the first open transaction begins.
 */
export async function fetchEnd(
  connection: Connection,
  { topic, partition }: Pick<Source, 'topic' | 'partition'>,
  isolation: Isolation,
): Promise<number> {
  const wanted = { partitionIndex: partition, currentLeaderEpoch: -1, timestamp: latestOffset };
  const { topics } = await sendRequest(
    connection,
    'ListOffsets',
    consumerReplica,
    isolationLevels[isolation],
    [{ name: topic, partitions: [wanted] }],
  );
  return Number(topics[0]!.partitions[0]!.offset);
}

/** Like `fetchEnd`, over the connections of `admin`. */
export function fetchEndOffset(
  admin: Admin,
  source: Omit<Source, 'topicId'>,
  isolation: Isolation,
): Promise<number> {
  return admin.connections.send(source.server, (connection) => fetchEnd(connection, source, isolation));
}

const latestOffset = -1n;
export const consumerReplica = -1;
const fetchBytes = 1_048_576;
/** Short, because other requests on the connection wait as long. */
export const shortWaitMs = 100;
const leaderBehindWaitMs = 25;

export const canFetchFromFollowers = (offer: Offer): boolean =>
  (findVersion(offer, 'Fetch')?.version ?? 0) >= 11;

/**
 * Fetches up to `maxBytes` of batches from an offset on, and at least one batch. The first batch may begin
 * before the offset.
 */
export async function fetchPage(
  connection: Connection,
  { topic, topicId, partition }: Source,
  offset: number,
  isolation: Isolation,
  maxWaitMs = shortWaitMs,
  maxBytes = fetchBytes,
): Promise<FetchedPage> {
  const wanted = {
    partition,
    currentLeaderEpoch: -1,
    fetchOffset: BigInt(offset),
    lastFetchedEpoch: -1,
    partitionMaxBytes: maxBytes,
  };
  const api = await chooseVersion(
    connection,
    'Fetch',
    hasTopicId(topicId) ? Infinity : firstVersionWithIds - 1,
  );
  // The library takes the name of a topic in the same field as its id.
  const topics = [{ topicId: api.version >= firstVersionWithIds ? topicId : topic, partitions: [wanted] }];
  const level = isolationLevels[isolation];
  const [page] = await api.async(connection, maxWaitMs, 1, fetchBytes, level, 0, -1, topics, [], '');
  // A new leader can know an older high watermark, and keeps it while the ISR is too small. It answers a
  // fetch beyond it at once, so a reader would send a thousand requests a second.
  if (offset > page!.highWatermark && page!.bytes.length === 0) await sleep(leaderBehindWaitMs);
  return page!;
}
