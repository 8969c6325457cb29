/**
 * Records what really happens to the team's topics. It shares no code with src/, and uses only the encoding
 * of requests and the login of a library. It is also most of the cluster's traffic.
 *
 * It writes a record to every partition every 100 ms, with acks=all. It gives an attempt up after 2 s, or as
 * soon as the partition has another leader. Each partition has its own connection, because Kafka answers the
 * requests of a connection in order.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ConnectionOptions } from 'node:tls';
import { Connection, ResponseError } from '@platformatic/kafka';
import { fetchV11, listOffsetsV5, type metadataV9, metadataV12, produceV7 } from '@platformatic/kafka/apis';
import type { Login } from '../../../src/model/cluster/access.ts';
import { brokers, getPort, host as localHost, logins, spareBroker, topics } from './cluster/layout.ts';

export const everyMs = 100;
const giveUpAfterMs = 2_000;

export interface TopicTruth {
  topic: string;
  /**
   * The longest time between two acknowledgements of a partition. Partitions that never took a record do not
   * count.
   */
  gapMs: number;
  /** A partition had taken no record for 2 s at the end. */
  isStopped: boolean;
  /** Acknowledged records that are not at their offset any more. */
  lost: number;
  /** Acknowledged records before the start of the log: retention or a request has deleted them. */
  deleted: number;
}

interface Partition {
  topic: string;
  partition: number;
  topicId?: string;
  leaderEpoch: number;
  leader?: { host: string; port: number } | undefined;
  /** Is called when the leader changes. */
  onMoved?(): void;
  /** Since when a record waits for its acknowledgement. */
  waitsSinceMs?: number | undefined;
  acknowledged: { atMs: number; offset: number; key: string }[];
}

interface Target {
  /** The default is this machine. */
  host?: string;
  tls?: ConnectionOptions;
  /** Of all brokers. */
  ports: number[];
  topics: Record<string, { replicas: number[][] }>;
  /** Kafka before 3.1 needs an older version, which has no topic ids. */
  metadataApi: typeof metadataV12.api | typeof metadataV9.api;
  writer?: Login;
  /** Reads the records back. A change may have locked the writer out. */
  reader?: Login;
}

interface Security {
  tls: ConnectionOptions | undefined;
  login: Login | undefined;
}

const inUse: Target = {
  ports: [...brokers, spareBroker].map(getPort),
  topics,
  metadataApi: metadataV12.api,
  writer: logins.shop,
  reader: logins.operator,
};

export function startIndependentClient(target: Target = inUse) {
  const { ports, topics, tls, writer, reader } = target;
  const partitions: Partition[] = Object.entries(topics).flatMap(([topic, { replicas }]) =>
    replicas.map((_, partition) => ({ topic, partition, leaderEpoch: -1, acknowledged: [] })),
  );
  const [writing, following] = [new AbortController(), new AbortController()];
  const isInTrouble = () =>
    writing.signal.aborted ||
    partitions.some(({ waitsSinceMs = Infinity }) => performance.now() - waitsSinceMs > everyMs / 2);
  const followers = ports.map((port) =>
    followLeaders(port, target, partitions, isInTrouble, following.signal),
  );
  const writers = partitions.map((partition) =>
    keepWriting(partition, { tls, login: writer }, writing.signal),
  );
  return {
    isWriting: () => partitions.every(({ acknowledged }) => acknowledged.length > 0),
    /**
     * Stops writing, and reads the records back.
     * @param sinceMs gaps count from this `performance.now()` on
     */
    async finish(sinceMs: number): Promise<TopicTruth[]> {
      const endMs = performance.now();
      writing.abort();
      await Promise.all(writers);
      const results = await Promise.all(
        partitions.map(async (each) => ({
          topic: each.topic,
          ...measureGap(each, sinceMs, endMs),
          ...(await countMissing(each, { tls, login: reader })),
        })),
      );
      return Array.from(
        Map.groupBy(results, ({ topic }) => topic),
        ([topic, all]) => ({
          topic,
          gapMs: Math.max(...all.map(({ gapMs }) => gapMs)),
          isStopped: all.some(({ isStopped }) => isStopped),
          lost: all.reduce((sum, { lost }) => sum + lost, 0),
          deleted: all.reduce((sum, { deleted }) => sum + deleted, 0),
        }),
      );
    },
    async [Symbol.asyncDispose]() {
      writing.abort();
      following.abort();
      await Promise.all([...writers, ...followers]);
    },
  };
}

/** One connection, which is opened again after an error, and for another address. */
function openLine({ tls, login }: Security) {
  let open: { address: string; connection: Connection } | undefined;
  const close = () => {
    open?.connection.socket?.destroy();
    open = undefined;
  };
  async function send<T>(to: { host: string; port: number }, request: (on: Connection) => Promise<T>) {
    const address = `${to.host}:${to.port}`;
    if (open?.address === address && open.connection.isConnected()) return await request(open.connection);
    close();
    const connection = new Connection('independent', { ...(tls && { tls }), ...(login && { sasl: login }) });
    connection.on('error', () => {});
    open = { address, connection };
    await connection.connect(to.host, to.port);
    return await request(connection);
  }
  return {
    /** @param onStart gets a function that gives the attempt up */
    async attempt<T>(
      to: { host: string; port: number },
      request: (on: Connection) => Promise<T>,
      onStart?: (giveUp: () => void) => void,
    ): Promise<T> {
      const { promise: givenUp, reject } = Promise.withResolvers<never>();
      const giveUp = () => reject(new Error('gave up'));
      using _ = setTimeout(giveUp, giveUpAfterMs);
      onStart?.(giveUp);
      try {
        return await Promise.race([send(to, request), givenUp]);
      } catch (error) {
        if (!(error instanceof ResponseError)) close();
        throw error;
      }
    },
    [Symbol.dispose]: close,
  };
}

/**
 * Asks one broker for the leaders while a write is late. A broker can be behind, so the highest leader epoch
 * wins.
 */
async function followLeaders(
  port: number,
  { host = localHost, tls, topics, metadataApi, writer }: Target,
  partitions: Partition[],
  isInTrouble: () => boolean,
  signal: AbortSignal,
): Promise<void> {
  using line = openLine({ tls, login: writer });
  const fetchMetadata = (connection: Connection) =>
    metadataApi.async(connection, Object.keys(topics), false, false).catch((error) => {
      // The library throws the whole response if one partition has no leader.
      if (error instanceof ResponseError) return error.response as metadataV12.MetadataResponse;
      throw error;
    });
  for (; !signal.aborted; await sleep(everyMs)) {
    if (!isInTrouble()) continue;
    const metadata = await line.attempt({ host, port }, fetchMetadata).catch(() => {});
    for (const each of partitions) {
      const topic = metadata?.topics.find(({ name }) => name === each.topic);
      const state = topic?.partitions.find(({ partitionIndex }) => partitionIndex === each.partition);
      if (topic === undefined || state === undefined) continue;
      if (topic.topicId === each.topicId && state.leaderEpoch < each.leaderEpoch) continue;
      const leader = metadata!.brokers.find(({ nodeId }) => nodeId === state.leaderId);
      const hasMoved = leader?.port !== each.leader?.port;
      Object.assign(each, { topicId: topic.topicId, leaderEpoch: state.leaderEpoch, leader });
      if (hasMoved) each.onMoved?.();
    }
  }
}

async function keepWriting(target: Partition, security: Security, signal: AbortSignal): Promise<void> {
  using line = openLine(security);
  const { topic, partition } = target;
  while (!signal.aborted) {
    // All partitions write at the same moments, so that a follower copies their records with few fetches.
    const pause = sleep(everyMs - (performance.now() % everyMs) + 2);
    target.waitsSinceMs ??= performance.now();
    // No key is used twice, so that compaction removes none of these records.
    const key = randomUUID();
    const record = { topic, partition, key: Buffer.from(key), value: Buffer.from('.') };
    try {
      if (target.leader === undefined) throw new Error('no leader');
      const response = await line.attempt(
        target.leader,
        (connection) => produceV7.api.async(connection, -1, giveUpAfterMs, [record]),
        (giveUp) => {
          target.onMoved = giveUp;
        },
      );
      const { responses } = response as produceV7.ProduceResponse;
      const offset = Number(responses[0]!.partitionResponses[0]!.baseOffset);
      target.acknowledged.push({ atMs: performance.now(), offset, key });
      target.waitsSinceMs = undefined;
    } catch {
      // The gap between the acknowledgements is all that counts.
    }
    await pause;
  }
}

function measureGap({ acknowledged }: Partition, sinceMs: number, endMs: number) {
  if (acknowledged.length === 0) return { gapMs: 0, isStopped: false };
  const times = [
    sinceMs,
    ...acknowledged.map(({ atMs }) => atMs).filter((at) => at > sinceMs && at < endMs),
    endMs,
  ];
  const gaps = times.slice(1).map((at, i) => at - times[i]!);
  return { gapMs: Math.round(Math.max(...gaps)), isStopped: gaps.at(-1)! > giveUpAfterMs };
}

/** The counts are NaN if the partition cannot be read. */
async function countMissing(
  source: Partition,
  security: Security,
): Promise<{ lost: number; deleted: number }> {
  using line = openLine(security);
  const { topic, partition, acknowledged } = source;
  const read = async <T>(request: (on: Connection) => Promise<T>) =>
    await line.attempt(source.leader!, request);
  const findOffset = async (timestamp: bigint) => {
    const wanted = [
      { name: topic, partitions: [{ partitionIndex: partition, currentLeaderEpoch: -1, timestamp }] },
    ];
    const { topics } = await read((connection) => listOffsetsV5.api.async(connection, -1, 0, wanted));
    return Number(topics[0]!.partitions[0]!.offset);
  };
  const count = async () => {
    const [start, end] = [await findOffset(-2n), await findOffset(-1n)];
    const keys = new Map<number, string>();
    for (let next = Math.max(start, Math.min(...acknowledged.map(({ offset }) => offset))); next < end;) {
      const from = { partition, fetchOffset: BigInt(next), currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
      const wanted = [{ topicId: topic, partitions: [{ ...from, partitionMaxBytes: 20_000_000 }] }];
      const { responses } = await read((connection) =>
        fetchV11.api.async(connection, 0, 0, 20_000_000, 0, 0, -1, wanted, [], ''),
      );
      const batches = responses[0]!.partitions[0]!.records!;
      for (const { firstOffset, records } of batches)
        for (const { offsetDelta, key } of records) keys.set(Number(firstOffset) + offsetDelta, String(key));
      next = Number(batches.at(-1)!.firstOffset) + batches.at(-1)!.lastOffsetDelta + 1;
    }
    const missing = acknowledged.filter(({ offset, key }) => keys.get(offset) !== key);
    const deleted = missing.filter(({ offset }) => offset < start).length;
    return { lost: missing.length - deleted, deleted };
  };
  for (let attempt = 1; attempt <= 5; attempt++) {
    try {
      return await count();
    } catch {
      // Retention can delete a segment between two requests.
      await sleep(everyMs);
    }
  }
  return { lost: Number.NaN, deleted: Number.NaN };
}
