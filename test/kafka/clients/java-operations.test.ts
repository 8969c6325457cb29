import { expect, test } from 'vitest';
import { javaOperations } from '../../../src/kafka/clients/java-operations.ts';
import type { RunClock } from '../../../src/model/history/clock.ts';
import type { Operation } from '../../../src/model/history/entry.ts';

/** The run starts at 1000 ms system time. */
function startOperations(nowMs = 0) {
  const operations: Operation[] = [];
  let now = nowMs;
  const clock: RunClock = {
    startedAt: new Date(1_000),
    now: () => now * 1e6,
    at: (systemMs) => (systemMs - 1_000) * 1e6,
  };
  const java = javaOperations(clock, {
    name: 'java',
    perSecond: 10,
    cycle: [1, 0, 1],
    record: (operation) => operations.push(operation),
  });
  const ok = { outcome: 'ok', offset: 3 } as const;
  return {
    operations,
    started: () => java.handle({ name: 'startup_complete', systemMs: 1_500 }),
    acknowledged: (number: number, systemMs: number) =>
      java.handle({ name: 'sent', systemMs, value: `7.${number}`, attempt: ok }),
    totalOf: (sent: number) => java.handle({ name: 'tool_data', systemMs: 9_999, sent }),
    endAt(ms: number) {
      now = ms;
      java.giveUp();
    },
  };
}

test('schedules each record by the send rate since the producer started', () => {
  const { started, acknowledged, operations } = startOperations();
  started();
  acknowledged(4, 1_950);
  expect(operations).toEqual([
    {
      type: 'operation',
      kind: 'produce',
      process: 'java-0',
      partition: 0,
      scheduledNs: 800e6,
      // By the same rate from before the producer was created.
      invokedNs: 300e6,
      completedNs: 950e6,
      value: 'java/4',
      outcome: 'ok',
      offset: 3,
    },
  ]);
});

test('never schedules a record after its acknowledgement', () => {
  const { started, acknowledged, operations } = startOperations();
  started();
  acknowledged(0, 1_499);
  acknowledged(1, 1_500);
  acknowledged(9, 2_200);
  for (const { scheduledNs, invokedNs, completedNs } of operations) {
    expect(scheduledNs).toBeLessThanOrEqual(completedNs);
    expect(invokedNs).toBeLessThanOrEqual(scheduledNs);
  }
});

test('records missing results as UNANSWERED', () => {
  const { started, acknowledged, totalOf, endAt, operations } = startOperations();
  started();
  acknowledged(0, 1_510);
  acknowledged(2, 1_710);
  totalOf(5);
  endAt(3_000);
  expect(operations.slice(2).map(({ value, partition, outcome }) => [value, partition, outcome])).toEqual([
    ['java/1', 0, 'unknown'],
    ['java/3', 1, 'unknown'],
    ['java/4', 0, 'unknown'],
  ]);
  expect(operations[2]).toMatchObject({ error: { name: 'UNANSWERED' }, completedNs: 3_000e6 });
});

test('counts every record that a killed producer may have sent', () => {
  const { started, acknowledged, endAt, operations } = startOperations();
  started();
  acknowledged(0, 1_510);
  endAt(1_000);
  // 500 ms at ten records a second: up to number 5, and one more for clock differences.
  expect(operations.slice(1).map(({ value }) => value)).toEqual(
    [1, 2, 3, 4, 5, 6].map((number) => `java/${number}`),
  );
});
