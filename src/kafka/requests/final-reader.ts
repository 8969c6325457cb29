/** Reads a whole topic after a run: from the leaders, as a consumer does, or from every single replica. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Admin } from './admin.ts';
import { fetchOffer } from './apis.ts';
import {
  canFetchFromFollowers,
  fetchEndOffset,
  findLeaders,
  findServer,
  type Isolation,
  type Source,
} from './log-requests.ts';
import { type Decode, type LogRecord, readLog } from './partition-reader.ts';
import { retryRequest } from './request.ts';

/** By partition, where reading begins; by default at 0. */
type FirstOffsets = ReadonlyMap<number, number> | undefined;

export interface PartitionRead {
  partition: number;
  /** Every visible record below this offset was read. */
  endOffset: number;
  /** Why reading stopped early; null if it reached the end. */
  stopped: string | null;
  /** A transaction is still open, so committed records end before the high watermark. */
  hasHangingTransaction: boolean;
}

/**
 * How long open transactions may still take to end. The coordinator aborts a dead client's transaction up to
 * ten seconds after its transaction.timeout.ms.
 */
const stableWithinMs = 30_000;
const stablePollMs = 200;

/**
 * Reads every partition from its leader. All producers must have stopped. A partition that cannot be read to
 * its end does not affect the others.
 * @throws EnvironmentError if a partition has no leader
 */
export async function readAll(
  admin: Admin,
  topic: string,
  onRecord: (record: LogRecord) => void,
  isolation: Isolation = 'read_uncommitted',
  { decode, firstOffsets }: { decode?: Decode; firstOffsets?: FirstOffsets } = {},
): Promise<PartitionRead[]> {
  const sources = await findEnds(admin, topic, isolation);
  return await Promise.all(
    sources.map(async ({ source, end, highWatermark }) => {
      const { partition } = source;
      const until = { start: firstOffsets?.get(partition), end, isolation };
      const { stopped, nextOffset } = await readLog(admin.connections, source, until, onRecord, decode);
      const endOffset = stopped === null ? end : nextOffset;
      return { partition, endOffset, stopped, hasHangingTransaction: end < highWatermark };
    }),
  );
}

/**
 * The end offset of each partition. For committed records it waits until open transactions have ended: Kafka
 * acknowledges a commit before the marker is in the log.
 */
export async function endOffsets(
  admin: Admin,
  topic: string,
  isolation: Isolation = 'read_uncommitted',
): Promise<Map<number, number>> {
  const sources = await findEnds(admin, topic, isolation);
  return new Map(sources.map(({ source, end }) => [source.partition, end]));
}

/** A new leader knows its end only after its followers have fetched from it. */
const afterElection = ['OFFSET_NOT_AVAILABLE', 'UNKNOWN_TOPIC_OR_PARTITION', 'KAFKA_STORAGE_ERROR'];

/**
 * A leader election or a lost request must not make a whole run worthless.
 * @throws EnvironmentError if a partition still has no reachable leader after a minute
 */
async function findEnds(admin: Admin, topic: string, isolation: Isolation) {
  const findAll = async () => {
    const sources = await findLeaders(admin, topic);
    return await Promise.all(
      sources.map(async (source) => ({ source, ...(await findStableEnd(admin, source, isolation)) })),
    );
  };
  return await retryRequest(`the end offsets of topic ${topic} cannot be found`, findAll, afterElection);
}

async function findStableEnd(
  admin: Admin,
  source: Source,
  isolation: Isolation,
): Promise<{ end: number; highWatermark: number }> {
  const deadline = performance.now() + stableWithinMs;
  for (;;) {
    const highWatermark = await fetchEndOffset(admin, source, 'read_uncommitted');
    if (isolation === 'read_uncommitted') return { end: highWatermark, highWatermark };
    // The second response is newer, so its offset may be higher.
    const end = Math.min(highWatermark, await fetchEndOffset(admin, source, isolation));
    if (end === highWatermark || performance.now() >= deadline) return { end, highWatermark };
    await sleep(stablePollMs);
  }
}

/**
 * Reads every replica from its own broker, up to the end offset of its leader. It waits for followers,
 * because they learn of the high watermark only with their next fetch. Records of aborted transactions are
 * included, control batches are not. A replica that cannot be read does not affect the others.
 * @returns how far each replica was read; `stopped` if it has less than its leader
 * @throws EnvironmentError if a partition has no leader
 */
export async function readReplicas(
  admin: Admin,
  topic: string,
  onRecord: (record: LogRecord & { broker: number }) => void,
  firstOffsets?: FirstOffsets,
) {
  const ends = await endOffsets(admin, topic);
  const state = await admin.topicState(topic);
  const replicas = state.partitions.flatMap(({ partition, leader, replicas }) =>
    replicas.map((broker) => ({ partition, broker, isLeader: broker === leader })),
  );
  return await Promise.all(
    replicas.map(async ({ partition, broker, isLeader }) => {
      const server = findServer(state, broker);
      if (server === undefined) {
        const stopped = `because that broker is not in the cluster's metadata`;
        return { broker, partition, nextOffset: 0, stopped, isSilent: true };
      }
      if (
        !isLeader &&
        !(await admin.connections.send(server, fetchOffer).then(canFetchFromFollowers, () => true))
      ) {
        const stopped = 'because that broker serves only the partitions that it leads';
        return { broker, partition, nextOffset: 0, stopped, isSilent: true };
      }
      const until = {
        start: firstOffsets?.get(partition),
        end: ends.get(partition)!,
        isolation: 'read_uncommitted',
      } as const;
      const source = { server, topic, topicId: state.topicId, partition };
      const progress = await readLog(admin.connections, source, until, (record) =>
        onRecord({ broker, ...record }),
      );
      return { broker, partition, ...progress };
    }),
  );
}
