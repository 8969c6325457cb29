/** Tells what happens during a watch in single lines, which leave the output of a command as it is. */
import type { Say } from '../../base/say.ts';
import { getThresholdNs } from '../../model/history/measures/windows.ts';
import { describeEvent } from '../../reports/terminal.ts';
import type { RunReporter } from '../../runner/run.ts';

export const outlastingMessage = 'waiting for your command to exit; its effects are no longer measured';

/** The answer has these. */
const unreportedKinds = ['change-ended', 'inventory', 'operator-warning'];

/** Times count from the start of the change. */
export function reportProgress(say: Say): RunReporter {
  let beganMs: number | undefined;
  const tell = (line: string) => {
    const time = beganMs === undefined ? '' : ` ${((performance.now() - beganMs) / 1000).toFixed(1)} s`;
    say(`[watch${time}] ${line}`);
  };
  /** The most partitions that were unavailable in the present outage. */
  let stopped = 0;
  return {
    say: tell,
    progress: tell,
    happened(event) {
      if (event.kind === 'change-began') beganMs = performance.now();
      // What breaks a watch off has been told as progress, or follows in the answer.
      if (event.kind === 'trouble' && event.task === 'environment') return;
      if (!unreportedKinds.includes(event.kind)) tell(describeEvent(event));
    },
    show(status, nowNs, intervalMs) {
      if (beganMs === undefined) return;
      const waiting = status.filter(({ lastOkNs }) => nowNs - (lastOkNs ?? 0) > getThresholdNs(intervalMs));
      if (waiting.length > stopped) tell(`no writes on ${waiting.length} of ${status.length} partitions`);
      if (waiting.length === 0 && stopped > 0) tell('all partitions writable');
      stopped = waiting.length === 0 ? 0 : Math.max(stopped, waiting.length);
    },
  };
}
