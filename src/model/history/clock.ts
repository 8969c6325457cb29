import { loadDeferred } from '../../base/defer.ts';
import { getSteadyMs, resetSteadyTime } from '../cluster/steady-time.ts';
import type { Event, EventBody } from './entry.ts';

/** A monotonic clock: nanoseconds since the run began, independent of corrections of the system time. */
export interface RunClock {
  startedAt: Date;
  now(): number;
  /** Converts a steady time in milliseconds, such as the time of a log line from the cluster. */
  at(steadyMs: number): number;
}

export function startClock(): RunClock {
  loadDeferred();
  const startNs = process.hrtime.bigint();
  const startMs = performance.now();
  const startedAt = resetSteadyTime(startMs);
  return {
    startedAt,
    now: () => Number(process.hrtime.bigint() - startNs),
    at: (steadyMs) => Math.round((steadyMs - getSteadyMs(startMs)) * 1e6),
  };
}

/** Records an event. Without a time, it happens now. */
export type Emit = (body: EventBody, timeNs?: number) => void;

export function createEmit(clock: RunClock, record: (event: Event) => void): Emit {
  return (body, timeNs = clock.now()) => record({ type: 'event', timeNs, ...body });
}
