/** The producers, the running consumer and the final read have seen the same records in the same places. */

import { createColumn } from '../column.ts';
import type { Operation } from '../entry.ts';
import { defineChecker } from './checker.ts';

/**
 * The running consumer received no record whose write certainly failed, as those of an aborted transaction
 * did. A delivery can come before the end of its write.
 */
export const noAbortedReads = defineChecker('no-aborted-reads', ({ writes, findings }) => {
  const { consumed } = writes;
  const wasConsumed = createColumn();
  return {
    addOperation({ kind, outcome, value }) {
      if (kind !== 'consume' && (kind !== 'produce' || outcome !== 'fail')) return;
      const row = writes.rowOf(value);
      if (!consumed.has(row) || (kind === 'consume' && wasConsumed.get(row) === 1)) return;
      wasConsumed.set(row, 1);
      if (writes.outcomeOf(row) !== 'fail') return;
      const write = writes.operationAt(row);
      findings.add(
        `the consumer received the record, although the write failed with ${write.error?.name ?? 'an unnamed error'}`,
        () => [write, consumed.operationAt(row)],
      );
    },
    hasEvidence: () => !consumed.isEmpty(),
  };
});

/**
 * A write with an unknown outcome has succeeded once the consumer has received it, so it is in the final
 * read. Acknowledged writes are for no-lost-writes.
 */
export const noVanishedRecords = defineChecker('no-vanished-records', ({ writes }) => {
  const { consumed } = writes;
  const isInLog = createColumn();
  return {
    addOperation(operation) {
      if (operation.kind === 'read') isInLog.set(writes.rowOf(operation.value), 1);
    },
    finish(findings) {
      for (let row = 0; row < writes.rows(); row++) {
        if (writes.outcomeOf(row) !== 'unknown' || !consumed.has(row) || isInLog.get(row) === 1) continue;
        findings.add('the consumer received the record, but it is not in the log', () => [
          writes.operationAt(row),
          consumed.operationAt(row),
        ]);
      }
    },
    hasEvidence: () => !consumed.isEmpty(),
  };
});

/**
 * A record of the final read is in the partition to which it was sent, at the offset that was acknowledged,
 * and at the offset at which the consumer first received it. Each record is one finding. A duplicate may be
 * in further places.
 */
export const noMisplacedRecords = defineChecker('no-misplaced-records', ({ writes }) => {
  const { consumed, read } = writes;
  const isAt = (row: number, partition: number, offset: number): boolean =>
    writes.logOf(partition)?.at(offset)?.row === row;
  const findDisagreement = (row: number): string | undefined => {
    const [partition, acknowledged] = [writes.partitionOf(row), writes.offsetOf(row)];
    if (read.partitionOf(row) !== partition) return `sent to partition ${partition}`;
    if (writes.outcomeOf(row) === 'ok' && acknowledged !== undefined && !isAt(row, partition, acknowledged))
      return `acknowledged at offset ${acknowledged}`;
    if (consumed.has(row) && !isAt(row, consumed.partitionOf(row), consumed.offsetOf(row)))
      return `delivered from partition ${consumed.partitionOf(row)} at offset ${consumed.offsetOf(row)}`;
    return undefined;
  };
  return {
    finish(findings) {
      for (let row = 0; row < writes.rows(); row++) {
        const disagreement = read.has(row) && writes.outcomeOf(row) !== undefined && findDisagreement(row);
        if (!disagreement) continue;
        findings.add(
          `the record was ${disagreement}, but is in partition ${read.partitionOf(row)} at offset ${read.offsetOf(row)}`,
          () => [
            writes.operationAt(row),
            ...(consumed.has(row) ? [consumed.operationAt(row)] : []),
            read.operationAt(row),
          ],
        );
      }
    },
  };
});

/** A producer of the run has sent every record of the final read. Damaged records are for no-corruption. */
export const noForeignRecords = defineChecker('no-foreign-records', ({ writes }) => {
  const unexplained: Operation[] = [];
  const isForeign = ({ value }: Operation): boolean => writes.outcomeOf(writes.rowOf(value)) === undefined;
  return {
    addOperation(operation) {
      if (operation.kind === 'read' && !operation.corrupted && isForeign(operation))
        unexplained.push(operation);
    },
    finish(findings) {
      // A write can complete after the final read has begun.
      for (const each of unexplained.filter(isForeign))
        findings.add('no producer has sent the record', () => [each]);
    },
  };
});
