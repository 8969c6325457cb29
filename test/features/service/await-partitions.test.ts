/** The night's experiment for new partitions, with a service that notices them late or never. */
import { expect, test } from 'vitest';
import experiment from '../../../experiments/essentials/partitions-are-added.ts';
import { awaitPartitions } from '../../../src/features/service/run/steps.ts';

const step = awaitPartitions.schema.parse(experiment.method.find((each) => each.do === 'await-partitions'));

/** @returns how long the step has waited */
async function execute(noticesAfterMs: number, mayNoticeLater: boolean): Promise<number> {
  let waitedMs = 0;
  const topics = {
    async untilNoticed(atMostMs: number): Promise<boolean> {
      waitedMs = Math.min(waitedMs + atMostMs, noticesAfterMs);
      return waitedMs === noticesAfterMs;
    },
    mayNoticeLater: () => mayNoticeLater,
  };
  await awaitPartitions.execute!(step, { service: { topics } } as never, [] as never);
  return waitedMs;
}

test('the night does not restart a service that has not found its new partitions', () => {
  expect(awaitPartitions.faults?.(step) ?? []).toEqual([]);
});

test('the night waits for the default metadata refresh of five minutes', async () => {
  expect(await execute(290_000, true)).toBe(290_000);
});

test('the wait for a service that never looks is limited, and short if no refresh can come', async () => {
  expect(await execute(Infinity, true)).toBe(step.atMostMs);
  expect(await execute(Infinity, false)).toBe(15_000);
});
