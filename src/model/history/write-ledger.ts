/**
 * Keeps every write of a run in columns instead of objects, so that ten million operations fit into a few
 * hundred megabytes.
 *
 * Each value gets a row. Values that the workloads create (`probe-0/17`: a process and a counter) are not
 * stored, because the row identifies them. Any other value is stored as text.
 */

import { createColumn } from './column.ts';
import type { Operation, OperationOutcome } from './entry.ts';

export interface ValueIndex {
  /** The row of a value, the same each time. */
  rowOf(value: string): number;
  valueAt(row: number): string;
}

/** The counters of one process get rows in blocks of this size. */
const blockSize = 4_096;

export function createValueIndex(): ValueIndex {
  const stored = new Map<string, number>();
  /** By process, the first row of each block of its counters. */
  const blocks = new Map<string, number[]>();
  /** The content of each block: the counters of a process from `first` on, or stored values. */
  const contents: ({ process: string; first: number } | string[])[] = [];
  /** The block for the next stored value, and its first row. */
  let open: { values: string[]; row: number } | undefined;

  const rowOfStored = (value: string): number => {
    const known = stored.get(value);
    if (known !== undefined) return known;
    if (open === undefined || open.values.length === blockSize) {
      open = { values: [], row: contents.length * blockSize };
      contents.push(open.values);
    }
    const row = open.row + open.values.length;
    open.values.push(value);
    stored.set(value, row);
    return row;
  };

  const findRow = (value: string): number => {
    const slash = value.lastIndexOf('/');
    const text = value.slice(slash + 1);
    const counter = Number(text);
    if (slash < 0 || !Number.isSafeInteger(counter) || counter < 0 || String(counter) !== text) {
      return rowOfStored(value);
    }
    const process = value.slice(0, slash);
    const rows = blocks.get(process) ?? [];
    if (rows.length === 0) blocks.set(process, rows);
    const index = Math.floor(counter / blockSize);
    rows[index] ??= (contents.push({ process, first: index * blockSize }) - 1) * blockSize;
    return rows[index] + (counter % blockSize);
  };

  // All checkers ask for the value of the same entry, one after the other.
  const last = { value: undefined as string | undefined, row: 0 };
  return {
    rowOf(value) {
      if (value !== last.value) {
        last.row = findRow(value);
        last.value = value;
      }
      return last.row;
    },
    valueAt(row) {
      const content = contents[Math.floor(row / blockSize)]!;
      const index = row % blockSize;
      return Array.isArray(content) ? content[index]! : `${content.process}/${content.first + index}`;
    },
  };
}

/** The record at each offset of a partition, as one reader found it. */
export interface OffsetIndex {
  put(offset: number, value: string, leaderEpoch: number | undefined): void;
  /**
   * The row of the record's value, and the leader epoch in which it was appended, if the reader reported it.
   */
  at(offset: number): { row: number; leaderEpoch: number | undefined } | undefined;
  /** The offset after the last record; 0 if there is none. */
  end(): number;
}

export function createOffsetIndex(values: ValueIndex): OffsetIndex {
  // Both plus 1, so that 0 means none.
  const rows = createColumn();
  const epochs = createColumn();
  let end = 0;
  return {
    put(offset, value, leaderEpoch) {
      rows.set(offset, values.rowOf(value) + 1);
      if (leaderEpoch !== undefined) epochs.set(offset, leaderEpoch + 1);
      end = Math.max(end, offset + 1);
    },
    at(offset) {
      const row = rows.get(offset);
      if (row === 0) return undefined;
      const epoch = epochs.get(offset);
      return { row: row - 1, leaderEpoch: epoch === 0 ? undefined : epoch - 1 };
    },
    end: () => end,
  };
}

/** Where and when one reader first saw each record. */
export interface Sightings {
  isEmpty(): boolean;
  has(row: number): boolean;
  partitionOf(row: number): number;
  offsetOf(row: number): number;
  operationAt(row: number): Operation;
}

function createSightings(values: ValueIndex): Sightings & { add(operation: Operation): void } {
  // Plus 1, so that 0 means none.
  const offsets = createColumn();
  const partitions = createColumn();
  const timesNs = createColumn();
  let template: Operation | undefined;
  return {
    add(operation) {
      const row = values.rowOf(operation.value);
      if (operation.offset === undefined || offsets.get(row) > 0) return;
      template ??= operation;
      offsets.set(row, operation.offset + 1);
      partitions.set(row, operation.partition);
      timesNs.set(row, operation.completedNs);
    },
    isEmpty: () => template === undefined,
    has: (row) => offsets.get(row) > 0,
    partitionOf: partitions.get,
    offsetOf: (row) => offsets.get(row) - 1,
    operationAt(row) {
      const { kind, process } = template!;
      const [partition, offset, ns] = [partitions.get(row), offsets.get(row) - 1, timesNs.get(row)];
      const times = { scheduledNs: ns, invokedNs: ns, completedNs: ns };
      return {
        type: 'operation',
        kind,
        process,
        outcome: 'ok',
        value: values.valueAt(row),
        partition,
        offset,
        ...times,
      };
    },
  };
}

/** The writes of a run, and where readers have found them. */
export interface WriteLedger extends ValueIndex {
  /** Takes every operation, before the checkers get it. */
  add(operation: Operation): void;
  /** What the running consumer has received. */
  consumed: Sightings;
  /** What the final read has found. */
  read: Sightings;
  /** The same by offset; undefined if it has found nothing in the partition. */
  logOf(partition: number): OffsetIndex | undefined;
  /** undefined if no write has this row. */
  outcomeOf(row: number): OperationOutcome | undefined;
  partitionOf(row: number): number;
  invokedNs(row: number): number;
  completedNs(row: number): number;
  /** The acknowledged offset; undefined if there was none. */
  offsetOf(row: number): number | undefined;
  /** The highest row of a write plus 1. */
  rows(): number;
  /** Restores the operation. Its scheduled time is lost, and so is the error unless the write failed. */
  operationAt(row: number): Operation;
}

const outcomes = [undefined, 'ok', 'fail', 'unknown'] as const;

export function createWriteLedger(): WriteLedger {
  const values = createValueIndex();
  const outcome = createColumn();
  const partition = createColumn();
  const invoked = createColumn();
  const completed = createColumn();
  // Both plus 1, so that 0 means none.
  const offset = createColumn();
  const broker = createColumn();
  const errors = new Map<number, NonNullable<Operation['error']>>();
  const processes = new Map<string, string>();
  let rows = 0;
  const offsetOf = (row: number) => (offset.get(row) === 0 ? undefined : offset.get(row) - 1);
  const [consumed, read] = [createSightings(values), createSightings(values)];
  const logs = new Map<number, OffsetIndex>();

  function addWrite(write: Operation): void {
    const row = values.rowOf(write.value);
    rows = Math.max(rows, row + 1);
    outcome.set(row, outcomes.indexOf(write.outcome));
    partition.set(row, write.partition);
    invoked.set(row, write.invokedNs);
    completed.set(row, write.completedNs);
    offset.set(row, write.offset === undefined ? 0 : write.offset + 1);
    broker.set(row, write.broker === undefined ? 0 : write.broker + 1);
    if (write.outcome === 'fail' && write.error !== undefined) errors.set(row, write.error);
    if (!write.value.startsWith(`${write.process}/`)) processes.set(write.value, write.process);
  }

  return {
    ...values,
    add(operation) {
      const { kind, partition, offset, value, leaderEpoch } = operation;
      if (kind === 'produce') addWrite(operation);
      if (kind === 'consume') consumed.add(operation);
      if (kind !== 'read' || offset === undefined) return;
      read.add(operation);
      logs.getOrInsertComputed(partition, () => createOffsetIndex(values)).put(offset, value, leaderEpoch);
    },
    consumed,
    read,
    logOf: (partition) => logs.get(partition),
    outcomeOf: (row) => outcomes[outcome.get(row)],
    partitionOf: partition.get,
    invokedNs: invoked.get,
    completedNs: completed.get,
    offsetOf,
    rows: () => rows,
    operationAt(row) {
      const value = values.valueAt(row);
      const [offset, error] = [offsetOf(row), errors.get(row)];
      return {
        type: 'operation',
        kind: 'produce',
        process: processes.get(value) ?? value.slice(0, value.lastIndexOf('/')),
        partition: partition.get(row),
        scheduledNs: invoked.get(row),
        invokedNs: invoked.get(row),
        completedNs: completed.get(row),
        outcome: outcomes[outcome.get(row)] ?? 'unknown',
        value,
        ...(offset !== undefined && { offset }),
        ...(broker.get(row) > 0 && { broker: broker.get(row) - 1 }),
        ...(error !== undefined && { error }),
      };
    },
  };
}
