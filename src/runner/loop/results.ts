/** The results of a run. What a service does when the run has ended can still change them. */

import type { Run } from '../../judge/formats/run-json.ts';
import { writeResults } from '../../judge/storage/write-results.ts';
import type { EventBody } from '../../model/history/entry.ts';
import { extendJournal } from '../../model/history/journal.ts';
import type { RunReporter } from './plan.ts';

/** Adds events to the history of a run that has ended, and judges the run again. */
export type Revise = (events: readonly EventBody[]) => Promise<void>;

export interface RunResults {
  /** Measures and judges the history. */
  write(history: string, endNs: number): Promise<Run>;
  /** Missing if nobody would learn of the new results. */
  revise: Revise | undefined;
}

export function openResults({ revised }: RunReporter): RunResults {
  let written: { history: string; endNs: number; run: Promise<Run> } | undefined;
  const revise: Revise = async (bodies) => {
    if (written === undefined) return;
    const { history, endNs, run } = written;
    // A later doubt does not undo what the run has found.
    if ((await run).outcome === 'failed' && bodies.every(({ kind }) => kind === 'trouble')) return;
    extendJournal(
      history,
      bodies.map((body) => ({ type: 'event', timeNs: endNs, ...body })),
    );
    written.run = writeResults(history);
    revised!(await written.run);
  };
  return {
    write(history, endNs) {
      written = { history, endNs, run: writeResults(history) };
      return written.run;
    },
    revise: revised && revise,
  };
}
