/** Short ways to write entries that only checkers use. All times in milliseconds since the run began. */

import type { CheckerFactory } from '../../../../src/model/history/checkers/checker.ts';
import type { Event, Operation } from '../../../../src/model/history/entry.ts';
import { createWriteLedger } from '../../../../src/model/history/write-ledger.ts';
import { event, operation } from '../literals.ts';

type Fields = Parameters<typeof operation>[2];

/** One record on the replica of a broker. */
export function replicaRead(
  atMs: number,
  broker: number,
  value: string,
  offset: number,
  fields: Fields = {},
): Operation {
  const process = `replica-reader-${broker}`;
  return operation(atMs, atMs, { kind: 'replica-read', process, broker, value, offset, ...fields });
}

export function committed(atMs: number, offset: number, partition = 0, group = 'readers'): Event {
  return event(atMs, { kind: 'committed', group, partition, offset });
}

/** A request of the admin probe, which writes no record. */
export function administer(atMs: number, fields: Fields = {}): Operation {
  return operation(atMs, atMs + 2, { kind: 'administer', process: 'admin', ...fields });
}

/** A checker with a ledger of its own. */
export function withLedger(create: CheckerFactory): ReturnType<CheckerFactory> {
  const ledger = createWriteLedger();
  const checker = create(ledger);
  return {
    add(entry) {
      if (entry.type === 'operation') ledger.add(entry);
      checker.add(entry);
    },
    result: checker.result,
  };
}
