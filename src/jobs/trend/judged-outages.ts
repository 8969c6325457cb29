import type { Measure } from '../../judge/numbers/measures.ts';
import { readRun } from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';
import { listJudgedOutages } from '../../judge/verdicts/objectives/limits.ts';
import { filterConclusive } from '../../judge/verdicts/outcomes.ts';
import type { SuitesByFolder } from './ingest.ts';

/**
 * The newest run of an experiment decides for all of its nights, so that they stay comparable.
 * @returns the measures of each experiment that has objectives
 */
export function findJudgedMeasures(suites: SuitesByFolder): Map<string, Measure[]> {
  const oldestFirst = [...suites].sort(([, a], [, b]) => a.night.localeCompare(b.night));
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
