import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { mergeExperiment } from '../base/compatibility/names.ts';
import { UsageError } from '../base/errors.ts';
import { resultsFolder } from '../base/installation.ts';
import type { Say } from '../base/say.ts';
import { shortenList } from '../base/text/words.ts';
import { compareFolders, mapWorseRuns } from '../judge/analysis/compare/compare.ts';
import { readStoredBaseline } from '../judge/analysis/gate/baseline-file.ts';
import {
  listCausesOfUsedService,
  listEarlierFailures,
  needsFreshService,
} from '../judge/diagnosis/certainty.ts';
import { findSuites, readResultList, readResults } from '../judge/storage/read-results.ts';
import { unlessDamaged } from '../judge/storage/stored-file.ts';
import { getFinalResults } from '../judge/verdicts/outcomes.ts';

export interface LastFailed {
  /** Missing if the experiments were selected by name. */
  suite: string | undefined;
  /** They did not pass, got worse, or came before a miss that may depend on them. */
  experiments: string[];
  /** They tested a service of the user, and not a built-in one. */
  hadOwnService: boolean;
  seed: number;
  /** As the baseline, they would make their own failures count as known. */
  areUngatedInBaseline: boolean;
}

/** In a clone, results/ also has the results that come with kafka-chaos. */
const shipped = join(resultsFolder, 'reference', sep);

const listPlaces = (since = resultsFolder): string[] => [...new Set([resultsFolder, since])];

/** The folders with results of `run`, the newest first. */
export const listNewestResults = (since: string | undefined): string[] => listResultsIn(listPlaces(since));

function listResultsIn(places: readonly string[]): string[] {
  return places
    .filter((place) => existsSync(place))
    .flatMap((place) =>
      findSuites(place).filter((path) => place !== resultsFolder || !path.startsWith(shipped)),
    )
    .flatMap(
      (path) =>
        unlessDamaged(
          () => ({ path, ...readResultList(path) }),
          () => {},
        ) ?? [],
    )
    .filter(({ selection }) => selection !== undefined)
    .sort((a, b) => b.startedAt.localeCompare(a.startedAt))
    .map(({ path }) => path);
}

/**
 * @param since the folder of the nights, besides results/
 * @param only the only place to search
 * @throws UsageError if there are no results, or nothing to repeat
 */
export function findLastFailed(since: string | undefined, say: Say, only?: string): LastFailed {
  const places = only === undefined ? listPlaces(since) : [only];
  const [folder] = listResultsIn(places);
  if (folder === undefined)
    throw new UsageError(
      `there are no results of "run" in ${places.join(' or ')}; specify their folder on this machine with --last-failed-in`,
    );
  const last = readResults(folder, 'not run');
  const worse = mapWorseRuns(last.isGated ? compareFolders(readStoredBaseline([folder]), last) : undefined);
  const red = getFinalResults(last.results).filter(
    ({ outcome, run }) => outcome !== 'passed' || worse.has(run!),
  );
  if (red.length === 0)
    throw new UsageError(
      `every run in ${folder} passed; remove --last-failed${only === undefined ? '' : '-in'}`,
    );
  const names = new Set(red.map(({ experiment }) => experiment));
  const earlier = new Set(
    red
      .filter((each) => needsFreshService(each, last) || listCausesOfUsedService(each, last).length > 0)
      .flatMap(listEarlierFailures),
  ).difference(names);
  say(`running what did not pass or did not run in ${folder}: ${shortenList([...names].join(', '))}`);
  if (earlier.size > 0)
    say(`also running the failures that came before a miss: ${shortenList([...earlier].join(', '))}`);
  const all = [...new Set(last.results.map(({ experiment }) => experiment))];
  return {
    suite: last.selection?.suite,
    seed: last.seed,
    areUngatedInBaseline: !last.isGated && since !== undefined && !relative(since, folder).startsWith('..'),
    hadOwnService: red.some(
      ({ run }) => run?.workload.service?.command ?? run?.workload.service?.composeService,
    ),
    experiments: all.filter((name) => names.has(name) || earlier.has(name)).map(mergeExperiment),
  };
}
