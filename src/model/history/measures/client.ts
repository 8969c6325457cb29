import { z } from 'zod';
import { checkers } from '../checkers/index.ts';
import { createColumn } from '../column.ts';
import type { WriteLedger } from '../write-ledger.ts';
import { measureAvailability } from './availability.ts';
import { combineFolds, type Fold, filterEntries, mapResult } from './fold.ts';
import type { Lag } from './lag.ts';
import { latencies, measureLatency } from './latency.ts';
import { countErrors, errorCounts, isSent } from './outcomes.ts';
import { measureRecovery, type NamedNode, recovery } from './recovery.ts';
import { findings, msOrNull, newFindings } from './schema.ts';
import { measureSteadyActivity } from './steady.ts';
import { ceilMs } from './time.ts';
import { withTraits } from './traits.ts';
import { ignoreWarmUp } from './warm-up.ts';
import { availability } from './windows.ts';
import { filterWorkload } from './workload.ts';

export const client = z.object({
  produce: availability.describe(
    'Write availability, based on the acknowledgements that this client received',
  ),
  errors: errorCounts.describe('Sends that failed after the last retry, by error'),
  latencyMs: latencies.describe("Latency of this client's acknowledged sends"),
  longestSendMs: msOrNull(
    "This client's longest send, from its scheduled time until it was acknowledged or failed",
  ),
  recovery: z.object({
    // Not every client library tells which broker answered.
    clientMs: withTraits(recovery.shape.clientMs, { isAwaited: false }),
    ...recovery.pick({ firstAckMs: true, steadyMs: true }).shape,
  }),
  safety: z.object({
    lost: findings("This client's acknowledged records that are not in the log"),
    dropped: newFindings('Records that this client gave up on, and that are not in the log'),
    duplicates: findings("Extra copies of this client's records in the log"),
    reordered: findings(
      "This client's acknowledged records that are in the log behind a record that the client was given later",
    ).default(null),
  }),
});

interface ClientOptions {
  /** The name of the application's workload. */
  name: string;
  /** How often the application sends to each partition, in ms. */
  intervalMs: number;
  partitions: readonly number[];
  nodes: readonly NamedNode[];
}

/**
 * The writes of one workload: those of the probe, or of an application.
 * @param lag returns when the running consumer was behind
 */
export function measureWrites({ name, intervalMs, partitions, nodes }: ClientOptions, lag?: () => Lag) {
  const produce = measureAvailability({ kind: 'produce', intervalMs, partitions });
  const steady = measureSteadyActivity();
  const folds = combineFolds({
    produce,
    steady,
    errors: countErrors(),
    latencyMs: measureLatency({ disturbedUntilNs: produce.disturbedUntilNs }),
    longestSendMs: measureLongestSend(),
    recovery: measureRecovery({
      nodes,
      partitions: () => produce.result().partitions,
      steady: steady.result,
      lag,
    }),
  });
  return filterWorkload(name, folds);
}

function measureLongestSend(): Fold<number | null> {
  let longestNs: number | undefined;
  return {
    add(entry) {
      if (entry.type !== 'operation' || entry.kind !== 'produce') return;
      longestNs = Math.max(longestNs ?? 0, entry.completedNs - entry.scheduledNs);
    },
    result: () => (longestNs === undefined ? null : ceilMs(longestNs)),
  };
}

export function measureClient(options: ClientOptions, ledger: WriteLedger): Fold<z.output<typeof client>> {
  const folds = combineFolds({
    writes: ignoreWarmUp(measureWrites(options)),
    // Records of the warm-up must not get lost either.
    verdicts: filterEntries(
      combineFolds({
        lost: checkers.lost(ledger),
        dropped: countDroppedSends(),
        duplicates: checkers.duplicates(ledger),
        reordered: countReorderedSends(ledger),
      }),
      (entry) => entry.type === 'event' || isRecordOf(options.name, entry.value),
    ),
  });
  return mapResult(folds, ({ writes: { steady: _, recovery, ...writes }, verdicts }) => ({
    ...writes,
    recovery: { clientMs: recovery.clientMs, firstAckMs: recovery.firstAckMs, steadyMs: recovery.steadyMs },
    safety: {
      lost: verdicts.lost.count,
      dropped: verdicts.lost.count === null ? null : verdicts.dropped,
      duplicates: verdicts.duplicates.count,
      reordered: verdicts.reordered,
    },
  }));
}

/** Values begin with the workload, with or without a partition: `kafkajs-2/17`, `java/17`. */
function isRecordOf(workload: string, value: string): boolean {
  const owner = value.slice(0, value.lastIndexOf('/'));
  return owner === workload || owner.replace(/-\d+$/, '') === workload;
}

/**
 * Records that a client library gave up on. Kafka never acknowledged them, so they do not count as lost.
 * A send that has timed out can still arrive, so only those count that the final read does not find.
 */
export function countDroppedSends(): Fold<number> {
  const missing = new Set<string>();
  return {
    add(entry) {
      if (entry.type !== 'operation') return;
      if (entry.kind === 'read') missing.delete(entry.value);
      if (entry.kind !== 'produce' || entry.outcome === 'ok' || !isSent(entry)) return;
      // The library was still trying when the run ended.
      if (entry.error?.name !== 'UNANSWERED') missing.add(entry.value);
    },
    result: () => missing.size,
  };
}

/**
 * Whether a client library wrote its records in the order in which it was given them.
 * Counts the acknowledged records that are in the log behind a record that was sent later. Unlike the checker
 * `no-reordering`, it also compares sends that overlap in time, as a retry and the sends after it do. Only
 * the first copy of a record counts.
 * @returns null without a final read
 */
export function countReorderedSends(writes: WriteLedger): Fold<number | null> {
  const isSeen = createColumn();
  /** By partition, when the latest of the records so far was sent. */
  const latestNs = new Map<number, number>();
  let reordered = 0;
  return {
    add(entry) {
      if (entry.type !== 'operation' || entry.kind !== 'read') return;
      const row = writes.rowOf(entry.value);
      if (isSeen.get(row) === 1 || writes.outcomeOf(row) !== 'ok') return;
      isSeen.set(row, 1);
      const sentNs = writes.invokedNs(row);
      if (sentNs < (latestNs.get(entry.partition) ?? -Infinity)) reordered++;
      else latestNs.set(entry.partition, sentNs);
    },
    result: () => (latestNs.size === 0 ? null : reordered),
  };
}
