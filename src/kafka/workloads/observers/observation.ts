import { setTimeout as sleep } from 'node:timers/promises';
import type { Emit, RunClock } from '../../../model/history/clock.ts';

/** What every observer gets. It observes until `signal` aborts. */
export interface Observation {
  clock: RunClock;
  emit: Emit;
  signal: AbortSignal;
}

/** The pause between two polls. It ends without an error when `signal` aborts. */
export const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => {});

/**
 * The pause between two polls of one of the brokers that are all asked the same question. Three or more take
 * turns: with half the requests, an answer still arrives about every `everyMs` while one of them is down.
 * @param turn the index of the broker
 */
export function waitForTurn(
  turn: number,
  brokers: number,
  everyMs: number,
  signal: AbortSignal,
): Promise<void> {
  if (brokers < 3) return pause(everyMs, signal);
  const roundMs = 2 * everyMs;
  const sinceTurnMs = (performance.now() + roundMs * (1 - turn / brokers)) % roundMs;
  return pause(Math.ceil(roundMs - sinceTurnMs), signal);
}
