import { createColumn } from '../column.ts';
import type { Operation } from '../entry.ts';
import { getWorkload, transactionsWorkload } from '../measures/workload.ts';
import { defineChecker } from './checker.ts';

/**
 * The final read has all records of a transaction, or none, even if its commit failed. The records of a
 * transaction share a number. Each transaction is one finding.
 */
export const noTornTransactions = defineChecker('no-torn-transactions', ({ writes }) => {
  /** By the number of a transaction, the rows of its records. */
  const transactions = new Map<string, number[]>();
  const isInLog = createColumn();
  const getNumber = ({ value }: Operation): string => value.slice(value.lastIndexOf('/'));
  return {
    addOperation(operation) {
      const { kind, value } = operation;
      if (kind === 'read') isInLog.set(writes.rowOf(value), 1);
      if (kind !== 'produce' || getWorkload(operation) !== transactionsWorkload) return;
      const number = getNumber(operation);
      transactions.getOrInsert(number, []).push(writes.rowOf(value));
    },
    finish(findings) {
      for (const rows of transactions.values()) {
        const missing = rows.filter((row) => isInLog.get(row) === 0);
        if (missing.length === 0 || missing.length === rows.length) continue;
        findings.add(
          `only ${rows.length - missing.length} of the ${rows.length} records of its transaction are visible`,
          () => missing.map(writes.operationAt),
        );
      }
    },
  };
});

/** No transaction stays open after its coordinator has given it up. Each partition is one finding. */
export const noHangingTransactions = defineChecker('no-hanging-transactions', ({ findings }) => ({
  addEvent(event) {
    if (event.kind !== 'hanging-transaction') return;
    const { partition, offset } = event;
    findings.addPlace(`consumers with read_committed cannot get past offset ${offset}`, {
      partition,
      offsets: [offset],
    });
  },
}));
