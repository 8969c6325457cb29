/** What `trend` shows for a team by default: the longest of the outages that its objectives judge. */
import type { Measure } from '../../results/measures.ts';
import { listJudgedOutages } from '../../results/objectives/limits.ts';
import { filterConclusive } from '../../results/outcomes.ts';
import { readRun } from '../../results/read-results.ts';
import { unlessDamaged } from '../../results/stored-file.ts';
import { readNights } from './ingest.ts';

/**
 * The newest run of an experiment decides for all of its nights, so that they stay comparable.
 * @returns the measures of each experiment that has objectives
 */
export function findJudgedMeasures(folders: readonly string[]): Map<string, Measure[]> {
  const oldestFirst = [...readNights(folders)].sort(([, a], [, b]) => a.night.localeCompare(b.night));
  const newest = new Map(
    oldestFirst.flatMap(([folder, { listed }]) =>
      filterConclusive(listed.results).map((result) => [result.experiment, { folder, result }]),
    ),
  );
  const judged = new Map<string, Measure[]>();
  for (const [experiment, { folder, result }] of newest) {
    const run = unlessDamaged(() => readRun(folder, result))?.run;
    if (run?.objectives === undefined || run.objectives.isComparison) continue;
    judged.set(
      experiment,
      listJudgedOutages(run).map(({ measure }) => measure),
    );
  }
  return judged;
}
