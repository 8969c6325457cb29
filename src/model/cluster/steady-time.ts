/**
 * Steady time is the system time at the start of the latest run, plus the monotonic time since then. It looks
 * like a date, so it fits into a log line, but it never steps.
 */

let originMs = Date.now() - performance.now();

/**
 * Sets the steady time to the system time, and returns it.
 * @param monotonicMs now, by `performance.now()`
 */
export function resetSteadyTime(monotonicMs: number): Date {
  const now = new Date();
  originMs = now.getTime() - monotonicMs;
  return now;
}

/** @param monotonicMs a time of `performance.now()`; by default, now */
export const getSteadyMs = (monotonicMs = performance.now()): number => originMs + monotonicMs;
