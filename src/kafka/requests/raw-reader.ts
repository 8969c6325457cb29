/**
 * The probe's reader: each read is a plain fetch of the newest acknowledged record from the leader of its
 * partition. There is no group, no retry, and no position, so nothing but Kafka decides whether the record
 * can be read.
 */
import type { Connection } from '@platformatic/kafka';
import type { Attempt, Producer } from './attempt.ts';
import { connectToLeaders, type LeaderOptions } from './leaders.ts';
import { fetchEnd, fetchPage, type Isolation, type Source, shortWaitMs } from './log-requests.ts';
import { findRecord } from './record-batches.ts';

interface ReaderOptions extends LeaderOptions {
  isolation: Isolation;
  /** The offset of the newest acknowledged record; undefined while it is not known. */
  newestOffset(partition: number): number | undefined;
}

/**
 * If writes time out but are still appended, the newest acknowledged record falls behind the end of the log.
 * Fetching everything after it, many times per second, would take the bandwidth that a busy broker needs to
 * recover.
 */
const readBytes = 1_024;

/**
 * Has the shape of a producer, so that reads have the same schedule as writes (workloads/probe.ts).
 * @throws Error if no broker answers
 */
export async function rawReader({ isolation, newestOffset, ...options }: ReaderOptions): Promise<Producer> {
  const leaders = await connectToLeaders(options);
  const { giveUpAfterMs } = options;

  /**
   * Waits until the record is visible: a new leader shows it when it knows that the other replicas have it.
   */
  const read = async (
    connection: Connection,
    leader: Source,
    wanted: number | undefined,
  ): Promise<Attempt> => {
    const { server } = leader;
    const deadline = performance.now() + giveUpAfterMs;
    // With acks=0, the producer does not know its offsets.
    const offset = wanted ?? (await fetchEnd(connection, leader, isolation)) - 1;
    if (offset < 0) return { outcome: 'ok', server };
    while (performance.now() < deadline) {
      const page = await fetchPage(connection, leader, offset, isolation, shortWaitMs, readBytes);
      const found = findRecord(page.bytes, offset);
      if (found === 'damaged') return { outcome: 'fail', server, error: { name: 'CORRUPT_MESSAGE' } };
      if (found === 'found') return { outcome: 'ok', server, offset };
    }
    return { outcome: 'unknown', server, error: { name: 'CLIENT_TIMEOUT' } };
  };

  return {
    async send(partition) {
      const wanted = newestOffset(partition);
      const attempt = await leaders.attempt(partition, (connection, leader) =>
        read(connection, leader, wanted),
      );
      // A read has no effect, so an error that Kafka answered is a refusal. Other errors have no code.
      const isRefused = attempt.error?.code !== undefined;
      return isRefused ? { ...attempt, outcome: 'fail' } : attempt;
    },
    close: leaders.close,
  };
}
