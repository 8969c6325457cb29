/** Whether a client library wrote its records in the order in which it was given them. */
import { createColumn, type WriteLedger } from '../write-ledger.ts';
import type { Fold } from './fold.ts';

/**
 * Counts the acknowledged records that are in the log behind a record that was sent later. Unlike the checker
 * `no-reordering`, it also compares sends that overlap in time, as a retry and the sends after it do. Only
 * the first copy of a record counts.
 * @returns null without a final read
 */
export function countReorderedSends(writes: WriteLedger): Fold<number | null> {
  const isSeen = createColumn(Uint8Array);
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
