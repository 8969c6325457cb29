import { dirname, join } from 'node:path';
import { writeWholeFile } from '../../base/write-files.ts';
import { listResultsExtensions } from '../extensions/installed.ts';
import { type Run, serializeRun } from '../formats/run-json.ts';
import { trackTimeline } from '../numbers/timeline.ts';
import { evaluate } from '../verdicts/evaluate.ts';

/** Measures and judges a history, and writes the files of the run beside it. */
export async function writeResults(history: string): Promise<Run> {
  const timeline = await trackTimeline(history);
  const run = await evaluate(history, timeline);
  writeWholeFile(join(dirname(history), 'run.json'), serializeRun(run));
  writeWholeFile(join(dirname(history), 'timeline.json'), JSON.stringify(timeline.result()));
  await writeAddedFiles(history, run);
  return run;
}

export async function writeAddedFiles(history: string, run: Run): Promise<void> {
  for (const { writeFiles } of listResultsExtensions()) await writeFiles?.(history, run);
}

declare module '../extensions/installed.ts' {
  interface ResultsExtension {
    /** Writes its own files beside the history of a run. It is called for every run. */
    writeFiles?(history: string, run: Run): Promise<void>;
  }
}
