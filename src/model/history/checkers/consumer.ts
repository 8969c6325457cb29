import { createColumn } from '../column.ts';
import { defineChecker } from './checker.ts';

/** States of an acknowledged write. */
const undelivered = 1;
const wasDelivered = 2;

/**
 * The running consumer received every acknowledged write that is in the final read. Each missing one is a
 * finding, whether the consumer skipped it or did not reach it. So it must run until the final read begins,
 * with time to catch up. The checker cannot pass if nothing was acknowledged or nothing was delivered.
 */
export const noUndelivered = defineChecker('no-undelivered', ({ writes, findings }) => {
  const states = createColumn();
  let isAnyAcknowledged = false;
  let isAnyDelivered = false;
  return {
    addOperation(operation) {
      const { kind, outcome } = operation;
      if (kind !== 'produce' && kind !== 'consume' && kind !== 'read') return;
      const row = writes.rowOf(operation.value);
      if (kind === 'produce') {
        if (outcome !== 'ok') return;
        isAnyAcknowledged = true;
        // A delivery may come before the acknowledgement.
        if (states.get(row) !== wasDelivered) states.set(row, undelivered);
      } else if (kind === 'consume') {
        isAnyDelivered = true;
        states.set(row, wasDelivered);
      } else if (states.get(row) === undelivered) {
        states.set(row, wasDelivered);
        findings.add(
          'the record was acknowledged and is in the log, but the consumer never received it, although the consumer was running',
          () => [writes.operationAt(row), operation],
        );
      }
    },
    hasEvidence: () => isAnyAcknowledged && isAnyDelivered,
  };
});

interface Progress {
  /** The highest offset that was delivered. */
  highest: number;
  /** Skipped ranges in order: the first offset of each, and the one after its last. */
  gaps: number[];
  /** The index in `gaps` that the final read has reached, and its last offset. */
  nextGap: number;
  readUpTo: number;
}

/**
 * The running consumer skips no record. Each record of the final read is a finding if the consumer first
 * received a lower offset and then a higher one, even if the record was not acknowledged or was delivered
 * later.
 *
 * Repeated deliveries are allowed, and so are offsets without a record, such as transaction markers and
 * aborted records. Records before the first delivery or after the last one are for no-undelivered.
 */
export const noSkips = defineChecker('no-skips', ({ writes, finalRead, findings }) => {
  const partitions = new Map<number, Progress>();
  let isAnyDelivered = false;
  return {
    addOperation(operation) {
      const { kind, partition, offset, value } = operation;
      if (offset === undefined || (kind !== 'consume' && kind !== 'read')) return;
      const progress = partitions.getOrInsertComputed(partition, () => ({
        highest: -1,
        gaps: [],
        nextGap: 0,
        readUpTo: -1,
      }));
      const { highest, gaps } = progress;
      if (kind === 'consume') {
        isAnyDelivered = true;
        if (highest >= 0 && offset > highest + 1) gaps.push(highest + 1, offset);
        progress.highest = Math.max(highest, offset);
        return;
      }
      if (offset <= progress.readUpTo) return;
      progress.readUpTo = offset;
      while (progress.nextGap < gaps.length && gaps[progress.nextGap + 1]! <= offset) progress.nextGap += 2;
      const [from, to] = gaps.slice(progress.nextGap, progress.nextGap + 2);
      if (from === undefined || to === undefined || offset < from) return;
      findings.add(`records were skipped: the consumer received offset ${from - 1} and then ${to}`, () => {
        const row = writes.rowOf(value);
        return writes.outcomeOf(row) === undefined ? [operation] : [writes.operationAt(row), operation];
      });
    },
    hasEvidence: () => isAnyDelivered && finalRead.hasRecords,
  };
});

/** The committed offset of a consumer group never goes back. Each decrease is a finding. */
export const committedOffsets = defineChecker('committed-offsets', ({ findings }) => {
  /** By group and partition. */
  const committed = new Map<string, number>();
  return {
    addEvent(event) {
      if (event.kind !== 'committed') return;
      const { group, partition, offset, timeNs } = event;
      const key = JSON.stringify([group, partition]);
      const before = committed.get(key);
      committed.set(key, offset);
      if (before === undefined || offset >= before) return;
      findings.addPlace(
        `the committed offset of group ${group} moved backwards from ${before} to ${offset}, seen at ${(timeNs / 1e6).toFixed(1)} ms`,
        { partition, offsets: [before, offset] },
      );
    },
    hasEvidence: () => committed.size > 0,
  };
});
