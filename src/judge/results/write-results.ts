import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { evaluate } from './evaluate.ts';
import { type Run, serializeRun } from './run-json.ts';
import { buildTimeline } from './timeline.ts';

/** Measures and judges a history, and writes `run.json` and `timeline.json` beside it. */
export async function writeResults(history: string): Promise<Run> {
  const run = await evaluate(history);
  writeFileSync(join(dirname(history), 'run.json'), serializeRun(run));
  writeFileSync(join(dirname(history), 'timeline.json'), JSON.stringify(await buildTimeline(history)));
  return run;
}
