/**
 * The schedule of an open loop: work is due at fixed times, whether or not earlier work has completed. If
 * this process was stalled, the missed work follows at once, with the times at which it was due. The
 * background load does not use this schedule: it sends too many records for one callback each, so it counts
 * how many are due (features/load/run/pace.ts).
 */
import type { RunClock } from '../../model/history/clock.ts';

interface ScheduleOptions {
  intervalMs: number;
  /**
   * How many turns each interval has. They are spread evenly, so that work does not come in bursts. Default:
   * 1.
   */
  lanes?: number;
  /** How often it looks for work that is due. By default, it wakes up whenever some is. */
  checkEveryMs?: number;
  /** @param scheduledNs when the work was due, in ns since the run began */
  onDue(scheduledNs: number, lane: number): void;
}

export interface Schedule {
  /** Begins again now, with this interval. */
  changeInterval(intervalMs: number): void;
  stop(): void;
}

/** The first work is due now. */
export function startSchedule(clock: RunClock, options: ScheduleOptions): Schedule {
  const { lanes = 1, checkEveryMs, onDue } = options;
  let intervalNs: number;
  let dueNs: number[];
  let timer: NodeJS.Timeout;
  let isStopped = false;
  const changeInterval = (intervalMs: number) => {
    const nowNs = clock.now();
    intervalNs = intervalMs * 1e6;
    dueNs = Array.from({ length: lanes }, (_, lane) => nowNs + (intervalNs * lane) / lanes);
  };
  const runDue = () => {
    const nowNs = clock.now();
    for (let lane = 0; lane < lanes; lane++)
      for (; !isStopped && dueNs[lane]! <= nowNs; dueNs[lane]! += intervalNs) onDue(dueNs[lane]!, lane);
  };
  const runAndSleep = () => {
    runDue();
    if (!isStopped) timer = setTimeout(runAndSleep, Math.max(1, (Math.min(...dueNs) - clock.now()) / 1e6));
  };

  changeInterval(options.intervalMs);
  if (checkEveryMs === undefined) runAndSleep();
  else timer = setInterval(runDue, checkEveryMs);
  return {
    changeInterval,
    stop() {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
