import { expect, test } from 'vitest';
import { measureGroup } from '../../../../src/judge/numbers/measure-group.ts';
import type { Operation } from '../../../../src/model/history/entry.ts';
import { createWriteLedger } from '../../../../src/model/history/write-ledger.ts';

const operation = (kind: Operation['kind'], process: string, seconds: number, offset: number): Operation => ({
  type: 'operation',
  kind,
  process,
  partition: 0,
  outcome: 'ok',
  value: `probe-0/${offset}`,
  offset,
  scheduledNs: seconds * 1e9,
  invokedNs: seconds * 1e9,
  completedNs: seconds * 1e9,
});

test('measures the deliveries to one group only', () => {
  const ledger = createWriteLedger();
  const group = measureGroup({ name: 'java', isOrdered: true, intervalMs: 100, partitions: [0], ledger });
  const add = (...entries: Operation[]) => {
    for (const entry of entries) {
      if (entry.kind === 'produce') ledger.add(entry);
      group.add(entry);
    }
  };
  add(operation('produce', 'probe-0', 1, 0), operation('deliver', 'java', 1.1, 0));
  add(operation('produce', 'probe-0', 2, 1));
  // Others receive the record at once, and this group after six seconds, twice.
  add(operation('consume', 'consumer', 2.1, 1), operation('deliver', 'librdkafka', 2.1, 1));
  add(operation('deliver', 'java', 8, 1), operation('deliver', 'java', 8.1, 1));
  expect(group.result().longestMs).toBe(6_000);
  expect(group.result().safety.redelivered).toBe(1);
});
