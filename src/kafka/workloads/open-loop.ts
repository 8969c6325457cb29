/** Runs operations on a fixed schedule, whether or not earlier ones have completed (open loop). */

import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import { type Attempt, unanswered } from '../requests/attempt.ts';
import { startSchedule } from './schedule.ts';

/** Stops sending, waits a moment for pending operations, and records the rest as UNANSWERED. */
export interface RunningWorkload {
  stop(): Promise<void>;
}

/** Records the result of an operation. Further results are ignored. */
type Complete = (attempt: Attempt) => void;

interface OpenLoopOptions {
  kind: Operation['kind'];
  process: string;
  intervalMs: number;
  /**
   * The maximum number of rounds at the same time. The first operation of a further one is recorded as
   * UNSENT.
   */
  maxInFlight: number;
  /** The maximum number of operations in a round. */
  steps?: number;
  /** @param begin begins an operation of the round, by its number from 0 */
  run(
    round: number,
    scheduledNs: number,
    begin: (step: number, scheduledNs: number) => Complete,
  ): Promise<void>;
  record(operation: Operation): void;
}

const unsent: Attempt = { outcome: 'fail', error: { name: 'UNSENT' } };
const checksPerInterval = 20;

export function startOpenLoop(clock: RunClock, options: OpenLoopOptions): RunningWorkload {
  const { kind, process, intervalMs, maxInFlight, steps = 1, run, record } = options;
  const pending = new Set<Complete>();
  const begin = (number: number, scheduledNs: number): Complete => {
    const invokedNs = clock.now();
    const complete: Complete = ({ outcome, error }) => {
      if (!pending.delete(complete)) return;
      const times = { scheduledNs, invokedNs, completedNs: clock.now() };
      const result = { value: `${process}/${number}`, outcome, ...(error !== undefined && { error }) };
      record({ type: 'operation', kind, process, partition: 0, ...times, ...result });
    };
    pending.add(complete);
    return complete;
  };
  const inFlight = new Set<Promise<void>>();
  let next = 0;
  const start = (round: number, scheduledNs: number) => {
    const beginStep = (step: number, stepNs: number) => begin(steps * round + step, stepNs);
    if (inFlight.size >= maxInFlight) return beginStep(0, scheduledNs)(unsent);
    const running = run(round, scheduledNs, beginStep).finally(() => inFlight.delete(running));
    inFlight.add(running);
  };
  const schedule = startSchedule(clock, {
    intervalMs,
    checkEveryMs: intervalMs / checksPerInterval,
    onDue: (scheduledNs) => start(next++, scheduledNs),
  });
  return {
    async stop() {
      schedule.stop();
      await waitAtMost(1_000, Promise.all(inFlight));
      for (const complete of pending) complete(unanswered);
    },
  };
}

export async function waitAtMost(limitMs: number, work: Promise<unknown>): Promise<void> {
  await Promise.race([work, new Promise((resolve) => setTimeout(resolve, limitMs).unref())]);
}
