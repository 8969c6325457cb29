/**
 * Records the errors that a node logs. A node can log thousands a second, so repetitions are only counted.
 */

import {
  createErrorReader,
  identifyError,
  type LineCounts,
  type LoggedError,
} from '../../../model/cluster/logged-errors.ts';
import type { Emit } from '../../../model/history/clock.ts';

/** A node writes a stack trace at once, so an error is complete after this time without a line. */
const completeAfterMs = 250;
/** Each kind of error gets at most one event in this time. */
const batchMs = 1_000;
/** Further kinds are counted together, so that no log can fill the history. */
const mostKinds = 100;
const ofFurtherKinds: LoggedError = { logger: '', message: 'Errors of further kinds' };

export interface ErrorObserver extends Disposable {
  addLine(line: string): void;
}

interface Batch {
  latest: LoggedError;
  timeNs: number;
  count: number;
}

/**
 * Observes one process. Dispose the result when its log ends.
 * @param findTimeNs the time of a line; undefined if its error is not one of this run
 * @param counts is updated with each line
 */
export function observeErrors(
  node: string,
  emit: Emit,
  findTimeNs: (line: string) => number | undefined,
  counts?: LineCounts,
): ErrorObserver {
  const kinds = new Set<string>();
  const batches = new Map<string, Batch>();
  const emitBatches = (): void => {
    for (const { latest, timeNs, count } of batches.values())
      emit({ kind: 'node-error', node, count, ...latest }, timeNs);
    batches.clear();
  };
  const reader = createErrorReader((error, firstLine) => {
    const timeNs = findTimeNs(firstLine);
    if (timeNs === undefined) return;
    const kind = `${identifyError(error)} ${error.isFatal ?? error.deadThread}`;
    const hasRoom = kinds.size < mostKinds || Boolean(error.isFatal ?? error.deadThread);
    if (!kinds.has(kind) && hasRoom) {
      kinds.add(kind);
      return emit({ kind: 'node-error', node, count: 1, ...error }, timeNs);
    }
    const [key, latest] = kinds.has(kind) ? [kind, error] : ['', ofFurtherKinds];
    batches.set(key, { latest, timeNs, count: (batches.get(key)?.count ?? 0) + 1 });
  }, counts);
  let hasNewLines = false;
  const timers = [
    setInterval(emitBatches, batchMs),
    setInterval(() => {
      if (!hasNewLines) reader.flush();
      hasNewLines = false;
    }, completeAfterMs),
  ];
  return {
    addLine(line) {
      hasNewLines = true;
      reader.addLine(line);
    },
    [Symbol.dispose]() {
      timers.forEach(clearInterval);
      reader.flush();
      emitBatches();
    },
  };
}
