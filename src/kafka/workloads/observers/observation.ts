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
