/**
 * The last night against its baseline, by the rule of the gate. The database has too little of a run for
 * that, so it needs their folders.
 */

import { type ComparedFolders, compareFolders } from '../../judge/analysis/compare/compare.ts';
import { keptNights } from '../../judge/analysis/gate/baseline.ts';
import { readStoredBaseline } from '../../judge/analysis/gate/baseline-file.ts';
import { buildBaseline } from '../../judge/analysis/gate/read-baseline.ts';
import type { Result, Results } from '../../judge/formats/suite-json.ts';
import { mergeResults, readListedRuns } from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';
import type { SuitesByFolder } from './ingest.ts';

export interface LastNights {
  /** When the nights began. */
  last: string;
  before: string;
  compared: ComparedFolders;
}

/** @returns undefined unless an earlier night has an experiment of the last one, and both can be read */
export function compareLastNights(
  suites: SuitesByFolder,
  isWanted: (result: Result) => boolean,
): LastNights | undefined {
  const listOf = (folder: string) => suites.get(folder)!.listed;
  const nights = Map.groupBy(suites, ([, { night }]) => night);
  const foldersOf = (night: string) => nights.get(night)!.map(([folder]) => folder);
  const nameOf = (night: string) => listOf(foldersOf(night)[0]!).what;
  const listExperiments = (night: string) =>
    foldersOf(night).flatMap((folder) =>
      listOf(folder)
        .results.filter(isWanted)
        .map(({ experiment }) => experiment),
    );
  const newestFirst = [...nights.keys()].sort().reverse();
  const last = newestFirst.find((night) => listExperiments(night).length > 0);
  if (last === undefined) return undefined;
  const experiments = new Set(listExperiments(last));
  const before = newestFirst.find(
    (night) => night < last && listExperiments(night).some((name) => experiments.has(name)),
  );
  if (before === undefined) return undefined;
  const select = (suite: Results): Results => ({
    ...suite,
    results: suite.results.filter((each) => isWanted(each) && experiments.has(each.experiment)),
  });
  return unlessDamaged(() => {
    const night = mergeResults(
      foldersOf(last).map((folder) => readListedRuns(folder, listOf(folder), 'refused')),
    );
    const isSameJob = (earlier: string) => earlier < last && nameOf(earlier) === nameOf(before);
    const baseline = night.isGated
      ? readStoredBaseline(foldersOf(last))
      : buildBaseline(newestFirst.filter(isSameJob).slice(0, keptNights).flatMap(foldersOf));
    return { last, before, compared: compareFolders(select(baseline), select(night)) };
  });
}
