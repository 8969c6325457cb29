import { expect, test, vi } from 'vitest';
import type { OperatorState } from '../../../src/drivers/attached/kubernetes/strimzi/operator-work.ts';
import { followOperator } from '../../../src/jobs/watch/follow-operator.ts';
import { createState } from '../../drivers/attached/kubernetes/strimzi-state.ts';

vi.mock('node:timers/promises', async (original) => {
  const timers = await original<typeof import('node:timers/promises')>();
  return { ...timers, setTimeout: () => timers.setImmediate() };
});

/** Ends the watch as soon as it says that it waits. @returns the doubts */
async function followAfterCommand(state: OperatorState, isExpected: boolean): Promise<string[]> {
  const end = new AbortController();
  const doubts: string[] = [];
  const report = { mark: () => end.abort(), note() {}, doubt: (text: string) => void doubts.push(text) };
  const resources = { first: createState(), latest: () => state, read: async () => state };
  using operator = followOperator(resources, report, isExpected);
  await operator.waitUntilFinished(60_000, end.signal);
  return doubts;
}

test('after kubectl apply, the watch waits for the operator without any option', async () => {
  const applied = createState();
  applied.kafka.metadata.generation!++;
  expect(await followAfterCommand(applied, false)).toEqual([expect.stringContaining('has not finished')]);
});

test('it waits for an operator without work only if the user expects some', async () => {
  expect(await followAfterCommand(createState(), false)).toEqual([]);
  expect(await followAfterCommand(createState(), true)).toEqual([expect.stringContaining('has not begun')]);
});
