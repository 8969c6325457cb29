/**
 * A member of a consumer group over kafkajs. Unlike kafkajs's default, it commits once a second in the
 * background, and never creates a missing topic.
 *
 * By default kafkajs 2.2.4 commits after every batch and waits for the response (runner.js, handleBatch);
 * autoCommitInterval only adds commits. All partitions share one worker, so a coordinator that pauses for 250
 * ms stops every partition for 250 ms: seen without any fault. Heartbeats (every three seconds) still wait in
 * the worker; kafkajs cannot avoid that.
 */
import type { Consumer, EachBatchPayload, ISocketFactory } from 'kafkajs';
import { unlessAborted } from '../../base/promises.ts';
import { kafkajsError } from '../requests/client-errors.ts';
import { decodePayload } from '../requests/payload.ts';
import { kafkajsAccess } from '../requests/security.ts';
import { createKafkajsClient } from './kafkajs-fixes.ts';
import { defaultMaxWaitMs, describeTimeout, kafkajsSettings } from './kafkajs-settings.ts';
import type { ClientSettings, GroupReports, Reading, ReadOptions } from './library.ts';

export interface ConsumerOptions
  extends Pick<ReadOptions, 'access' | 'topic' | 'groupId' | 'readUncommitted'>,
    GroupReports {
  sockets?: ISocketFactory;
  settings?: ClientSettings | undefined;
  signal?: AbortSignal | undefined;
  log?(line: string): void;
  /** Where a group without offsets starts. Default: true. */
  fromBeginning?: boolean;
  /**
   * Starts the consumer again whenever kafkajs gives up, as a process supervisor would. kafkajs also gives up
   * after temporary errors, for example if no broker answers FindCoordinator (kafkajs issue 1630).
   */
  isSupervised?: boolean;
  /** A fetch has ended. */
  onFetch?(): void;
  /** A fetch has ended that waited for records as long as it may. */
  onIdleFetch?(): void;
}

const commitEveryMs = 1_000;
const restartAfterMs = 1_000;

/** Returns when the consumer has joined its group and begins to fetch. */
export async function kafkajsConsumer(options: ConsumerOptions): Promise<Reading> {
  const { access, topic, groupId, readUncommitted, onDelivery, onPosition, onGroup } = options;
  const { client, own } = kafkajsSettings(options.settings ?? {});
  const kafka = createKafkajsClient({
    clientId: groupId,
    ...kafkajsAccess(access),
    ...(options.sockets !== undefined && { socketFactory: options.sockets }),
    ...client,
  });
  const consumer = kafka.consumer({ groupId, readUncommitted, allowAutoTopicCreation: false, ...own });
  const commits = committer(consumer, topic, (error) =>
    onGroup({ what: 'commit-failed', error: kafkajsError(error).name }),
  );
  const reached = (partition: number, lastOffset: string) => {
    commits.reached(partition, Number(lastOffset) + 1);
    onPosition(partition, Number(lastOffset) + 1);
  };
  const joined = new Promise<void>((resolve) => {
    consumer.on(consumer.events.GROUP_JOIN, () => {
      commits.startOver();
      onGroup({ what: 'joined', error: null });
      resolve();
    });
  });
  consumer.on(consumer.events.REQUEST_TIMEOUT, (event) => options.log?.(describeTimeout(event)));
  const maxWaitMs = own.maxWaitTimeInMs ?? defaultMaxWaitMs;
  consumer.on(consumer.events.FETCH, ({ payload }) => {
    options.onFetch?.();
    // One that took much longer has waited for a broker that did not answer.
    if (Math.abs(payload.duration - maxWaitMs) < 0.05 * maxWaitMs) options.onIdleFetch?.();
  });
  consumer.on(consumer.events.REBALANCING, () => onGroup({ what: 'rebalancing', error: null }));
  const eachBatch = async ({ batch }: EachBatchPayload): Promise<void> => {
    const { partition, messages } = batch;
    for (const { offset, value } of messages) {
      onDelivery({ partition, offset: Number(offset), ...decodePayload(value ?? Buffer.of()) });
    }
    reached(partition, batch.lastOffset());
  };
  let hasExited = false;
  let isClosed = false;
  const run = async (): Promise<void> => {
    if (!isClosed) await consumer.run({ autoCommit: false, eachBatch });
  };
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    onGroup({ what: 'rebalancing', error: kafkajsError(payload.error).name });
    if (payload.restart) return;
    // A restart that fails is reported as another crash.
    if (options.isSupervised) setTimeout(() => run().catch(() => {}), restartAfterMs).unref();
    else hasExited = true;
  });
  // kafkajs does not pass on batches that only hold control batches and aborted records.
  consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload }) => {
    if (payload.batchSize === 0) reached(payload.partition, payload.lastOffset);
  });
  const join = async () => {
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: options.fromBeginning ?? true });
    await run();
    await joined;
  };
  const close = () => {
    isClosed = true;
    commits.stop();
    return consumer.disconnect();
  };
  try {
    await (options.signal === undefined ? join() : unlessAborted(join(), options.signal));
  } catch (error) {
    // Not awaited: if joining hangs, leaving may hang as well.
    close().catch(() => {});
    throw error;
  }
  return { hasExited: () => hasExited, close };
}

/**
 * Commits new positions once a second, one request at a time.
 *
 * After a rejoin kafkajs resumes at the committed offsets, and retries a pending commit in the new
 * generation. Therefore old positions are dropped, and no offset below the pending commit is committed.
 */
function committer(consumer: Consumer, topic: string, onFailure: (error: unknown) => void) {
  let positions = new Map<number, number>();
  let committed = new Map<number, number>();
  let floor = new Map<number, number>();
  let pending: Map<number, number> | undefined;
  const isDue = ([partition, offset]: [number, number]) =>
    offset !== committed.get(partition) && offset > (floor.get(partition) ?? -1);
  const commit = async () => {
    const due = new Map([...positions].filter(isDue));
    if (pending !== undefined || due.size === 0) return;
    pending = due;
    const known = committed;
    try {
      await consumer.commitOffsets(
        [...due].map(([partition, offset]) => ({ topic, partition, offset: String(offset) })),
      );
      for (const [partition, offset] of due) known.set(partition, offset);
    } catch (error) {
      onFailure(error);
    } finally {
      pending = undefined;
    }
  };
  const timer = setInterval(commit, commitEveryMs).unref();
  return {
    reached: (partition: number, nextOffset: number) => positions.set(partition, nextOffset),
    startOver() {
      positions = new Map();
      committed = new Map();
      floor = pending ?? new Map();
    },
    stop: () => clearInterval(timer),
  };
}
