/**
 * Transactions with one record per partition, all with the same transactional id. Some are aborted on
 * purpose. The records of a transaction share a number, so either both `transactions-0/7` and
 * `transactions-1/7` are visible, or neither.
 *
 * A producer can only have one transaction at a time, so a slow transaction delays the next. Latency counts
 * from the scheduled time, so it includes such delays.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import type { TransactionalProducer, TransactionalRecord } from '../clients/kafkajs-producers.ts';
import { type Attempt, unanswered } from '../requests/attempt.ts';
import { type RunningWorkload, waitAtMost } from './open-loop.ts';

export interface TransactionsOptions {
  partitions: readonly number[];
  intervalMs: number;
  /** With 5, every fifth transaction is aborted. */
  abortEvery: number;
  connect(): Promise<TransactionalProducer>;
  /** The id of the broker at an address `host:port`; undefined if unknown. */
  brokerAt(server: string): number | undefined;
  record(operation: Operation): void;
}

const gracePeriodMs = 2_000;
const closeWithinMs = 1_000;

interface PendingTransaction {
  records: readonly TransactionalRecord[];
  scheduledNs: number;
  invokedNs: number;
}

export async function startTransactions(
  clock: RunClock,
  options: TransactionsOptions,
): Promise<RunningWorkload> {
  const { partitions, intervalMs, abortEvery } = options;
  const producer = await options.connect();
  const beganNs = clock.now();
  const end = new AbortController();
  let pending: PendingTransaction | undefined;

  const complete = (transaction: PendingTransaction, attempts: readonly Attempt[]) => {
    pending = undefined;
    const { records, ...times } = { ...transaction, completedNs: clock.now() };
    records.forEach(({ partition, value }, index) => {
      const { server, ...result } = attempts[index]!;
      const broker = server === undefined ? undefined : options.brokerAt(server);
      options.record({
        type: 'operation',
        kind: 'produce',
        process: `transactions-${partition}`,
        partition,
        ...times,
        value,
        ...(broker !== undefined && { broker }),
        ...result,
      });
    });
  };

  const run = async (number: number, scheduledNs: number) => {
    const records = partitions.map((partition) => ({
      partition,
      value: `transactions-${partition}/${number}`,
    }));
    const transaction = { records, scheduledNs, invokedNs: clock.now() };
    pending = transaction;
    const attempts = await producer.run(records, (number + 1) % abortEvery === 0 ? 'abort' : 'commit');
    // Otherwise it was recorded as UNANSWERED before.
    if (pending === transaction) complete(transaction, attempts);
  };

  const schedule = async () => {
    for (let number = 0; ; number++) {
      const scheduledNs = beganNs + number * intervalMs * 1e6;
      await sleep(Math.max(0, (scheduledNs - clock.now()) / 1e6), undefined, end).catch(() => {});
      if (end.signal.aborted) return;
      await run(number, scheduledNs);
    }
  };
  const ended = schedule();

  return {
    async stop() {
      end.abort();
      await waitAtMost(gracePeriodMs, ended);
      if (pending !== undefined) complete(pending, Array(partitions.length).fill(unanswered));
      const closed = producer.close().catch(() => {});
      await waitAtMost(closeWithinMs, closed);
    },
  };
}
