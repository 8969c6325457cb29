/** Which step a run has reached, and how long it still takes. */

import { formatEstimate } from '../base/text/words.ts';
import type { Event } from '../model/history/entry.ts';

export interface RunEstimate {
  /** For each step, the time from the start of the run until its end. Most experiments have none. */
  stepEndsMs: readonly number[];
  /** Missing if the run is one of several, whose total time is shown. */
  totalMs?: number | undefined;
}

export interface Outlook {
  /** @param line describes the event. If the event ends a step, the result adds its number and the time. */
  notice(event: Event, line: string): string;
  /** "step 7 of 26, about 6 min left"; empty if neither is known. */
  describe(): string;
}

/** The first steps say little about the machine's speed, so the estimate counts as this much evidence. */
const priorMs = 60_000;

export function trackOutlook({ stepEndsMs, totalMs }: RunEstimate, getElapsedMs: () => number): Outlook {
  const { length } = stepEndsMs;
  let done = 0;
  let doneAtMs = 0;
  let followsPlan = true;

  const describeTime = (): string[] => {
    if (totalMs === undefined) return [];
    const [reachedMs = 0, nextMs = totalMs] = [stepEndsMs[done - 1], stepEndsMs[done]];
    const slowdown = (doneAtMs + priorMs) / (reachedMs + priorMs);
    const ofStepMs = Math.max(0, slowdown * (nextMs - reachedMs) - (getElapsedMs() - doneAtMs));
    const leftMs = ofStepMs + slowdown * (totalMs - nextMs);
    return leftMs > 0 ? [`${formatEstimate(leftMs)} left`] : [];
  };
  return {
    notice(event, line) {
      if (event.kind === 'trouble' && event.ofMethod) followsPlan = false;
      if (event.kind !== 'action' || !followsPlan || length === 0) return line;
      done += event.what === 'undo' ? -1 : 1;
      doneAtMs = getElapsedMs();
      if (event.what === 'undo' || done > length) return line;
      return [`step ${done} of ${length}: ${line}`, ...describeTime()].join('; ');
    },
    describe() {
      if (!followsPlan) return '';
      return [...(done < length ? [`step ${done + 1} of ${length}`] : []), ...describeTime()].join(', ');
    },
  };
}
