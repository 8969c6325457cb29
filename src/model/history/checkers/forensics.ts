/** Explains a lost record: what is at its offset now, the next leader, and the replicas that still have it */
import { z } from 'zod';
import type { Event, Operation } from '../entry.ts';
import type { WriteLedger } from '../write-ledger.ts';

interface Leadership {
  timeNs: number;
  leaderEpoch: number;
  /** null while the partition had no leader. */
  leader: number | null;
}

/** The leader epochs of each partition over time, as metadata showed them. */
export interface LeaderEpochs {
  add(event: Event): void;
  /** The epoch that metadata showed at a time; null if leadership was not observed. */
  getShown(partition: number, timeNs: number): number | null;
  /**
   * The epoch in which a broker acknowledged a write at a time. Metadata alone is not enough: an old leader
   * may still acknowledge after metadata shows the next one, and a new leader appears in metadata a little
   * late.
   */
  getEpochOfLeader(partition: number, timeNs: number, broker: number | undefined): number | null;
  /** The first later epoch that had a leader; undefined if none was observed. */
  findNext(partition: number, leaderEpoch: number): Leadership | undefined;
}

/** Metadata shows a new leader within this time, if brokers answer (workloads/observers/partitions.ts). */
const shownWithinNs = 1_000_000_000;

export function trackLeaderEpochs(): LeaderEpochs {
  const changes = new Map<number, Leadership[]>();
  const getChanges = (partition: number) => changes.get(partition) ?? [];
  const getShown = (partition: number, timeNs: number) =>
    getChanges(partition).findLast((change) => change.timeNs <= timeNs)?.leaderEpoch ?? null;
  return {
    add(event) {
      if (event.kind !== 'leadership') return;
      const { partition, timeNs, leaderEpoch, leader } = event;
      const known = getChanges(partition);
      if (known.at(-1)?.leaderEpoch === leaderEpoch) return;
      changes.set(partition, known);
      known.push({ timeNs, leaderEpoch, leader });
    },
    getShown,
    getEpochOfLeader(partition, timeNs, broker) {
      if (broker === undefined) return getShown(partition, timeNs);
      const all = getChanges(partition);
      const shown = all.findLastIndex((change) => change.timeNs <= timeNs);
      const next = all[shown + 1];
      const isShownLate = next?.leader === broker && next.timeNs <= timeNs + shownWithinNs;
      if (isShownLate && all[shown]?.leader !== broker) return next.leaderEpoch;
      return all.findLast((change, i) => i <= shown && change.leader === broker)?.leaderEpoch ?? null;
    },
    findNext: (partition, leaderEpoch) =>
      getChanges(partition).find((change) => change.leaderEpoch > leaderEpoch && change.leader !== null),
  };
}

export const forensics = z.object({
  offset: z
    .int()
    .nullable()
    .describe(
      'The offset at which the lost record was acknowledged; null if the acknowledgement contained no offset',
    ),
  acknowledgedInEpoch: z
    .int()
    .nullable()
    .describe('The leader epoch in which the lost record was acknowledged; null if unknown'),
  nextEpoch: z
    .int()
    .nullable()
    .describe(
      'The epoch of the first new leader that was elected after the record was acknowledged; null if none was observed',
    ),
  nextLeader: z.int().nullable().describe('The leader in the next epoch'),
  nowThere: z
    .object({ value: z.string(), leaderEpoch: z.int().nullable() })
    .nullable()
    .describe('The record that is now at the offset of the lost record; null if there is none'),
  logEndsAt: z.int().describe('The offset after the last record of the partition'),
  heldBy: z
    .array(z.int())
    .nullable()
    .describe(
      'The brokers whose replica contains the lost record, at any offset; null if no replica was read',
    ),
});
export type Forensics = z.output<typeof forensics>;

interface Investigation {
  add(operation: Operation): void;
  explain(row: number): Forensics;
}

/**
 * Collects the evidence while the history is read.
 * @param listLost returns the rows of the records to explain. Called once, when the final read is over and
 * replicas are read.
 */
export function investigateLosses(
  writes: WriteLedger,
  epochs: LeaderEpochs,
  listLost: () => readonly number[],
): Investigation {
  /** By row of a lost record, the brokers whose replica has it. */
  let holders: Map<number, Set<number>> | undefined;
  return {
    add({ kind, value, broker }) {
      if (kind !== 'replica-read') return;
      holders ??= new Map(listLost().map((row) => [row, new Set()]));
      if (holders.size > 0 && broker !== undefined) holders.get(writes.rowOf(value))?.add(broker);
    },
    explain(row) {
      const { partition, completedNs, offset, broker } = writes.operationAt(row);
      const acknowledgedInEpoch = epochs.getEpochOfLeader(partition, completedNs, broker);
      const next = acknowledgedInEpoch === null ? undefined : epochs.findNext(partition, acknowledgedInEpoch);
      const log = writes.logOf(partition);
      const found = offset === undefined ? undefined : log?.at(offset);
      const heldBy = holders?.get(row);
      return {
        offset: offset ?? null,
        acknowledgedInEpoch,
        nextEpoch: next?.leaderEpoch ?? null,
        nextLeader: next?.leader ?? null,
        nowThere: found ? { value: writes.valueAt(found.row), leaderEpoch: found.leaderEpoch ?? null } : null,
        logEndsAt: log?.end() ?? 0,
        heldBy: heldBy === undefined ? null : [...heldBy].sort((a, b) => a - b),
      };
    },
  };
}
