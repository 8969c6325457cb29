/**
 * Copies results into the trend database, each run once: also if its folder is moved, copied, merged or
 * deleted.
 */

import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { DuckDBConnection } from '@duckdb/node-api';
import type { Say } from '../../base/say.ts';
import { withProgress } from '../../base/text/progress.ts';
import { pluralize } from '../../base/text/words.ts';
import type { Results } from '../../judge/formats/suite-json.ts';
import { findSuiteFile, readResultList, readRun } from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';
import { insertRuns, type RunOfNight } from './insert-runs.ts';

/** Between two batches, the command can report its progress and be interrupted. */
const foldersPerBatch = 20;

interface Ingestion {
  /** Gets the reason for each run or folder that cannot be read. */
  reportSkipped: Say;
  /** Gets the progress, if there are many new folders. */
  say: Say;
  signal: AbortSignal;
  nights?: SuitesByFolder;
}

/**
 * Adds the runs that the database does not have yet.
 * @param folders of suites
 */
export async function ingestSuites(
  db: DuckDBConnection,
  folders: readonly string[],
  { reportSkipped, say, signal, nights = readNights(folders) }: Ingestion,
): Promise<void> {
  signal.throwIfAborted();
  const known = new Set((await db.runAndReadAll('SELECT digest FROM suites')).getRowsJS().flat());
  const added = folders
    .map((folder) => ({ folder, digest: computeDigest(folder) }))
    .filter(({ digest }) => !known.has(digest));
  const complete = new Set<string>();
  function* readBatch(batch: typeof added): Generator<RunOfNight> {
    for (const { folder, digest } of batch) {
      signal.throwIfAborted();
      const { runs, isComplete } = readIntactRuns(folder, nights, reportSkipped);
      // A folder with damaged runs is read again next time: they may be repaired by then.
      if (isComplete) complete.add(digest);
      yield* runs;
    }
  }
  const activity = `adding ${pluralize(added.length, 'folder')} of results to the database`;
  await withProgress(added.length > foldersPerBatch ? say : () => {}, activity, async (setAmount) => {
    for (let done = 0; done < added.length; done += foldersPerBatch) {
      setAmount(`${done} of ${added.length}`);
      await insertRuns(db, readBatch(added.slice(done, done + foldersPerBatch)));
    }
  });
  if (complete.size > 0)
    await db.run(`INSERT INTO suites VALUES ${Array.from(complete, () => '(?)').join()}`, [...complete]);
}

/** The suite.json of a folder changes with every new run. */
const computeDigest = (folder: string): string => hash('sha256', readFileSync(findSuiteFile(folder)!));

function readIntactRuns(
  folder: string,
  nights: SuitesByFolder,
  reportSkipped: Say,
): { runs: RunOfNight[]; isComplete: boolean } {
  // Reading a damaged list again throws the reason.
  const suite = unlessDamaged(
    () => nights.get(folder)?.listed ?? readResultList(folder),
    ({ message }) => reportSkipped(`skipped: ${message}`),
  );
  if (suite === undefined) return { runs: [], isComplete: false };
  const night = nights.get(folder)?.night ?? suite.startedAt;
  const errors: string[] = [];
  const runs = suite.results.flatMap((result) => {
    const run = unlessDamaged(
      () => readRun(folder, result).run,
      ({ message }) => errors.push(message),
    );
    return run === undefined ? [] : { ...result, run, night, suite: suite.what };
  });
  // If no run can be read, one reason is enough.
  if (runs.length === 0 && errors.length > 0) reportSkipped(`skipped: ${errors[0]}`);
  else for (const error of errors) reportSkipped(`skipped one run: ${error}`);
  return { runs, isComplete: errors.length === 0 };
}

/** For each readable folder: when its night began, and the list of its runs. */
export type SuitesByFolder = Map<string, { night: string; listed: Results }>;

export function readNights(folders: readonly string[]): SuitesByFolder {
  const suites = folders.flatMap((folder) => {
    const suite = unlessDamaged(() => readResultList(folder));
    return suite === undefined ? [] : { ...suite, folder };
  });
  return new Map(
    [...assignNights(suites)].map(([{ folder, ...listed }, night]) => [folder, { night, listed }]),
  );
}

type Suite = Pick<Results, 'what' | 'seed' | 'startedAt' | 'shard'>;

/** Shards of one night start within this time; the next night starts later. */
const maxShardDelayMs = 12 * 3_600_000;

/**
 * When the night of each suite began. The shards of a suite start at different times, and all count to the
 * first.
 */
export function assignNights<T extends Suite>(suites: readonly T[]): Map<T, string> {
  const nights = new Map<T, string>();
  const sharded: { suite: string; start: string; shards: Set<number> }[] = [];
  for (const each of suites.toSorted((a, b) => Date.parse(a.startedAt) - Date.parse(b.startedAt))) {
    const { what, seed, startedAt, shard } = each;
    if (shard === undefined) {
      nights.set(each, startedAt);
      continue;
    }
    const suite = JSON.stringify([what, seed, shard.of]);
    let night = sharded.find(
      ({ suite: other, start, shards }) =>
        other === suite &&
        !shards.has(shard.index) &&
        Date.parse(startedAt) - Date.parse(start) < maxShardDelayMs,
    );
    if (night === undefined) {
      night = { suite, start: startedAt, shards: new Set() };
      sharded.push(night);
    }
    night.shards.add(shard.index);
    nights.set(each, night.start);
  }
  return nights;
}
