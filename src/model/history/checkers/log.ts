import { createColumn } from '../column.ts';
import type { Operation } from '../entry.ts';
import { defineChecker, witnessLimit } from './checker.ts';
import { investigateLosses } from './forensics.ts';

/** States of an acknowledged write. */
const missing = 1;
const missingLate = 2;
const wasRead = 3;

/**
 * Every write that was acknowledged before the final read began is in it. A missing write that was
 * acknowledged later is no finding, but the checker cannot pass then. Neither can it pass if nothing was
 * acknowledged.
 */
export const noLostWrites = defineChecker('no-lost-writes', ({ writes, finalRead, epochs }) => {
  const states = createColumn();
  const counts = [0, 0, 0, 0];
  let isAnyAcknowledged = false;
  const setState = (row: number, state: number) => {
    counts[states.get(row)]!--;
    counts[state]!++;
    states.set(row, state);
  };
  function* listLost(): Generator<number, undefined> {
    for (let row = 0; counts[missing]! > 0 && row < writes.rows(); row++) {
      if (states.get(row) === missing) yield row;
    }
  }
  const investigation = investigateLosses(writes, epochs, () => listLost().take(witnessLimit).toArray());
  return {
    addOperation(operation) {
      investigation.add(operation);
      const { kind, outcome, value } = operation;
      if (kind === 'read') setState(writes.rowOf(value), wasRead);
      if (kind !== 'produce' || outcome !== 'ok') return;
      isAnyAcknowledged = true;
      const row = writes.rowOf(value);
      if (states.get(row) !== wasRead) setState(row, finalRead.hasBegun ? missingLate : missing);
    },
    finish(findings) {
      for (const row of listLost()) {
        findings.add(
          'acknowledged, but not in the log',
          () => [writes.operationAt(row)],
          () => investigation.explain(row),
        );
      }
    },
    hasEvidence: () => isAnyAcknowledged && counts[missingLate] === 0,
  };
});

/**
 * Every record is in the log once: no value is at two offsets. Each further copy is a finding. Repeated
 * deliveries are no duplicates (measures/consumer.ts counts them).
 */
export const noDuplicates = defineChecker('no-duplicates', ({ writes, findings }) => {
  /** Further copies that were counted: the same place may be read twice. */
  const countedPlaces = new Set<string>();
  return {
    addOperation(copy) {
      // An empty value stands for a damaged batch without readable records.
      if (copy.kind !== 'read' || copy.offset === undefined || copy.value === '') return;
      const row = writes.rowOf(copy.value);
      if (writes.read.offsetOf(row) === copy.offset && writes.read.partitionOf(row) === copy.partition)
        return;
      const first = { ...copy, ...writes.read.operationAt(row) };
      const [firstPlace, place] = [formatPlace(first), formatPlace(copy)];
      if (countedPlaces.has(place)) return;
      countedPlaces.add(place);
      findings.add(`the record is in the log twice, at ${firstPlace} and at ${place}`, () => [first, copy]);
    },
  };
});

const formatPlace = ({ partition, offset }: Operation) => `partition ${partition} offset ${offset}`;

/**
 * The log keeps the order in time: a write that was acknowledged before another write to the same partition
 * was sent has the lower offset. Each write behind one that it should precede is a finding.
 *
 * Offsets are those of the final read, so a lost record is no finding here. Neither is a duplicate, which is
 * not at the offset that was acknowledged.
 */
export const noReordering = defineChecker('no-reordering', ({ writes, findings }) => {
  /** By partition, the last offset so far and the row of the write that was sent last. */
  const progress = new Map<number, { offset: number; sentLast: number | undefined }>();
  return {
    addOperation({ kind, partition, offset, value }) {
      if (kind !== 'read' || offset === undefined) return;
      const before = progress.get(partition) ?? { offset: -1, sentLast: undefined };
      if (offset <= before.offset) return;
      let { sentLast } = before;
      const row = writes.rowOf(value);
      const outcome = writes.outcomeOf(row);
      if (writes.partitionOf(row) === partition && (outcome === 'ok' || outcome === 'unknown')) {
        const isOriginal = outcome === 'ok' && (writes.offsetOf(row) ?? offset) === offset;
        const other = sentLast;
        if (isOriginal && other !== undefined && writes.completedNs(row) < writes.invokedNs(other)) {
          findings.add(
            'two writes are out of order: the first was acknowledged before the second was sent, but the second comes earlier in the log',
            () => [writes.operationAt(row), writes.operationAt(other)],
          );
        }
        if (other === undefined || writes.invokedNs(row) > writes.invokedNs(other)) sentLast = row;
      }
      progress.set(partition, { offset, sentLast });
    },
  };
});

/**
 * No write that certainly failed is in the log. That includes writes of aborted transactions: the final read
 * skips records that Kafka marks as aborted. Each write is one finding, however many copies there are.
 */
export const noPhantoms = defineChecker('no-phantoms', ({ writes, findings }) => {
  const isCounted = createColumn();
  return {
    addOperation(operation) {
      if (operation.kind !== 'read') return;
      const row = writes.rowOf(operation.value);
      if (writes.outcomeOf(row) !== 'fail' || isCounted.get(row) === 1) return;
      isCounted.set(row, 1);
      const write = writes.operationAt(row);
      findings.add(
        `in the log, although the write failed with ${write.error?.name ?? 'an unnamed error'}`,
        () => [write, operation],
      );
    },
  };
});

/**
 * The checksum of every record matches its value: in the final read, on every replica, and in deliveries to
 * the consumer. Each offset is one finding, however often it was read.
 */
export const noCorruption = defineChecker('no-corruption', ({ findings }) => {
  const corruptedPlaces = new Set<string>();
  return {
    addOperation(operation) {
      if (operation.corrupted !== true) return;
      const place = formatPlace(operation);
      if (corruptedPlaces.has(place)) return;
      corruptedPlaces.add(place);
      findings.add('the checksum of the record does not match its value', () => [operation]);
    },
  };
});
