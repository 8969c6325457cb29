import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { listResultsExtensions } from '../extensions/installed.ts';
import { listMissedRisks } from '../formats/risks.ts';
import { runFolder } from '../formats/run-folder.ts';
import { getRunSchema, type Run, runSchemaVersion } from '../formats/run-json.ts';
import {
  listResults,
  type Result,
  type Results,
  suiteSchema,
  suiteSchemaVersion,
  unknownFolder,
} from '../formats/suite-json.ts';
import { type Timeline, timelineVersion } from '../formats/timeline-json.ts';
import { markNodeStarts } from '../numbers/node-starts.ts';
import { isExperiment } from '../verdicts/outcomes.ts';
import { shareSettings } from './share-settings.ts';
import { readStored } from './stored-file.ts';

/**
 * Reads the results in a folder: those of its suite.json, or without one those of all suites and single runs
 * below it.
 * @param damaged what to do with a run whose files are damaged, missing or of another version: throw
 * (`refused`), or return it as `not run` with the reason. If no run can be read, it throws in both cases.
 * @throws UsageError if the folder has no results, or if they cannot be read
 */
export function readResults(folder: string, damaged: 'refused' | 'not run' = 'refused'): Results {
  return readListedRuns(folder, readResultList(folder), damaged);
}

/** Like `readResults`, for a caller that already has the list of `readResultList`. */
export function readListedRuns(folder: string, listed: Results, damaged: 'refused' | 'not run'): Results {
  const results = listed.results.map((result) =>
    damaged === 'refused' ? readRun(folder, result) : readIntactRun(folder, result),
  );
  const unreadable = results.find(({ isDamaged }) => isDamaged);
  if (unreadable !== undefined && results.every(({ outcome }) => outcome === 'not run'))
    throw new UsageError(unreadable.reason!);
  return { ...listed, results: removeCopies(results) };
}

/** A packed suite has all its runs in one file. The results that come with the project are packed. */
export const suiteFiles = ['suite.json', 'suite.json.gz'];

/** Returns the path of the file that lists the runs of a suite; undefined if the folder has none. */
export function findSuiteFile(folder: string): string | undefined {
  return suiteFiles.map((name) => join(folder, name)).find(existsSync);
}

/**
 * Finds the folders of all suites in a folder, sorted by path.
 * @throws UsageError if the folder does not exist
 */
export const findSuites = (folder: string): string[] => findSuitesWith(suiteFiles, folder);

/** @param files each of them marks the folder of a suite */
export const findSuitesWith = (files: readonly string[], folder: string): string[] =>
  findFoldersWith(files, folder, listExperimentFolders);

/** These folders of a suite have only its runs, and hundreds of nights have thousands of them. */
function listExperimentFolders(folder: string): string[] {
  try {
    const { runs }: { runs: Result[] } = JSON.parse(readFileSync(join(folder, 'suite.json'), 'utf8'));
    return runs.filter((run) => dirname(run.folder) === run.experiment).map((run) => run.experiment);
  } catch {
    // The caller reports a damaged file when it reads the suite.
    return [];
  }
}

/**
 * @param listSkipped gets each folder with a suite.json, and returns the subfolders that need no search
 * @throws UsageError if the folder does not exist, or cannot be read
 */
export function findFoldersWith(
  files: readonly string[],
  folder: string,
  listSkipped?: (suite: string) => string[],
): string[] {
  if (!existsSync(folder)) throw new UsageError(`there is no folder ${folder}`);
  if (!statSync(folder).isDirectory()) {
    throw new UsageError(`${folder} is a file; specify its folder instead: ${dirname(folder)}`);
  }
  const search = (path: string): string[] => {
    const entries = readdirSync(path, { withFileTypes: true });
    const has = (name: string): boolean => entries.some((each) => each.name === name && !each.isDirectory());
    // Most files of a night are the logs below its runs.
    const ofRun = has('run.json') ? ['nodes'] : [];
    const skipped = [...ofRun, ...((has('suite.json') && listSkipped?.(path)) || [])];
    const below = entries.filter(({ name }) => !skipped.includes(name));
    const found = below.flatMap((each) => (each.isDirectory() ? search(join(path, each.name)) : []));
    return files.some(has) ? [path, ...found] : found;
  };
  try {
    return search(folder).sort();
  } catch (error) {
    throw new UsageError(`${folder} cannot be read: ${(error as Error).message}`);
  }
}

/** Like `readResults`, but without the files in the folders of the runs. */
export function readResultList(folder: string): Results {
  const readSuite = (path: string) => {
    const suite = listResults(readStored(findSuiteFile(path)!, suiteSchema, suiteSchemaVersion));
    return { ...suite, results: suite.results.map((result) => findUnlisted(path, result)) };
  };
  if (findSuiteFile(folder) !== undefined) return readSuite(folder);
  const suites = findSuites(folder);
  const isInSuite = (run: string) => suites.some((suite) => !relative(suite, run).startsWith('..'));
  const singleRuns = findFoldersWith(['run.json'], folder).filter((run) => !isInSuite(run));
  const parts = suites.map((path) => {
    const suite = readSuite(path);
    const prefix = relative(folder, path);
    const results = suite.results.map((each) => ({ ...each, folder: join(prefix, each.folder) }));
    return { ...suite, results };
  });
  if (singleRuns.length > 0) parts.push(readSingleRuns(folder, singleRuns));
  if (parts.length === 0) {
    throw new UsageError(`${folder} contains no results: it has neither a suite.json nor a run.json`);
  }
  // A single suite keeps its name and its shard, so that it can be merged with other shards.
  return parts.length === 1 ? parts[0]! : { ...mergeResults(parts), what: basename(folder) };
}

/** A process that was killed may have begun a run, or even finished it, before it could list it. */
function findUnlisted(suite: string, result: Result): Result {
  const folder = result.folder === '' ? runFolder(result, result.kafkaVersion, 1) : '';
  if (folder === '' || !existsSync(join(suite, folder))) return result;
  try {
    const { outcome, durationMs } = readRunFile(join(suite, folder));
    const { reason: _, isInterrupted: __, ...listed } = result;
    return { ...listed, folder, outcome, tookMs: durationMs };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // It is empty until the cluster has booted.
    const history = statSync(join(suite, folder, 'history.ndjson'), { throwIfNoEntry: false });
    const advice = history?.size ? `; run "check" on ${folder} to evaluate what was recorded` : '';
    return { ...result, folder, reason: `the suite was interrupted during this run${advice}` };
  }
}

/** Reads runs without a suite.json, in the order of the given folders. */
function readSingleRuns(folder: string, paths: readonly string[]): Results {
  const runs = paths.map(readRunFile);
  const repeats = new Map<string, number>();
  const results = runs.map((run, index): Result => {
    const { experiment, mode, kafkaVersion, outcome, durationMs, cluster } = run;
    const key = `${experiment} ${mode} ${kafkaVersion}`;
    const n = (repeats.get(key) ?? 0) + 1;
    repeats.set(key, n);
    const tookMs = durationMs + (cluster.bootMs ?? 0);
    const path = relative(folder, paths[index]!);
    return { index, experiment, mode, kafkaVersion, n, attempt: 1, outcome, tookMs, folder: path };
  });
  const startedAt = runs.map((run) => run.startedAt).sort()[0]!;
  return { what: basename(folder), startedAt, seed: runs[0]!.seed, parallel: 1, results };
}

export function readRunFile(folder: string): Run {
  const run = readStored(join(folder, 'run.json'), getRunSchema(), runSchemaVersion);
  const effectiveConfig = shareSettings(run.cluster.effectiveConfig);
  return migrateRun(folder, { ...run, cluster: { ...run.cluster, effectiveConfig } });
}

/** @param folder the folder of the run */
export const migrateRun = (folder: string, run: Run): Run =>
  listResultsExtensions().reduce(
    (migrated, { job }) => job?.migrate?.(migrated, folder) ?? migrated,
    markNodeStarts(run),
  );

/**
 * Adds the run to a result of `readResultList`.
 * @throws UsageError if its run.json cannot be read
 */
export function readRun(folder: string, result: Result): Result {
  if (result.outcome === 'not run') return result;
  const path = join(folder, result.folder);
  const run = result.run === undefined ? readRunFile(path) : migrateRun(path, result.run);
  return { ...result, run, ...(!isExperiment(run) && { outcome: run.outcome }) };
}

/** A damaged run becomes `not run`. */
function readIntactRun(folder: string, result: Result): Result {
  try {
    return readRun(folder, result);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { ...result, outcome: 'not run', reason: error.message, isDamaged: true };
  }
}

type Noted = Pick<Run, 'durationMs' | 'harness'>;

const timelineSchema = z.looseObject({ schema: z.literal(timelineVersion) });

/** Adds the timeline that the folder of a run has. If it cannot be read, a note of the run says why. */
export function addTimeline<T extends Pick<Result, 'folder' | 'timeline'> & { run?: Noted | undefined }>(
  folder: string,
  result: T,
): T {
  const { run, timeline } = result;
  const path = join(folder, result.folder, 'timeline.json');
  if (run === undefined || timeline !== undefined || !existsSync(path)) return result;
  try {
    return { ...result, timeline: readStored(path, timelineSchema, timelineVersion) as unknown as Timeline };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const notes = [...run.harness.notes, { atMs: run.durationMs, what: error.message }];
    return { ...result, run: { ...run, harness: { ...run.harness, notes } } };
  }
}

/** Keeps the first copy of each run: a folder may also contain merged results. */
export function removeCopies(results: readonly Result[]): Result[] {
  const seen = new Set<string>();
  return results.filter(({ experiment, mode, kafkaVersion, n, set = [], run }) => {
    if (run === undefined) return true;
    const key = JSON.stringify([run.startedAt, run.seed, experiment, mode, kafkaVersion, n, ...set]);
    return !seen.has(key) && seen.add(key);
  });
}

/**
 * Merges results. Shards of one suite are merged in the order of its plan, and missing shards are added as
 * `not run`. Other results are put one after the other, without copies.
 * @throws UsageError if two shards contain the same run
 */
export function mergeResults(all: readonly Results[]): Results {
  const [first] = all as [Results, ...Results[]];
  const startedAt = all.map((each) => each.startedAt).sort()[0]!;
  const { shard, isGated: _, repetition, ...common } = first;
  const accepted = [...new Set(all.flatMap((each) => each.accepted ?? []))];
  const { assessment } = all.find((each) => listMissedRisks(each.assessment).length > 0) ?? first;
  const about = {
    ...common,
    ...(repetition && {
      repetition: all.length === 1 ? repetition : { ...repetition, folder: unknownFolder },
    }),
    ...(assessment && { assessment }),
    ...(all.every(({ isGated }) => isGated) && { isGated: true, accepted }),
  };
  const areShards = all.every((each) => each.what === first.what && each.shard?.of === shard?.of);
  if (shard !== undefined && areShards) return { ...about, startedAt, results: mergeShards(all, shard.of) };

  let offset = 0;
  const results = all.flatMap((each) => {
    const start = offset;
    offset += Math.max(...each.results.map(({ index }) => index), -1) + 1;
    return each.results.map((result) => ({ ...result, index: result.index + start }));
  });
  const { sweep, selection, ...rest } = about;
  const isSameSelection = all.every((each) => isDeepStrictEqual(each.selection, selection));
  const isSameSweep = all.every((each) => isDeepStrictEqual(each.sweep, sweep));
  return {
    ...rest,
    ...(sweep !== undefined && isSameSweep && { sweep }),
    ...(selection && { selection: isSameSelection ? selection : {} }),
    what: [...new Set(all.map(({ what }) => what))].join(', '),
    startedAt,
    results: removeCopies(results),
  };
}

function mergeShards(shards: readonly Results[], count: number): Result[] {
  const merged = new Map<string, Result>();
  for (const result of shards.flatMap(({ results }) => results)) {
    const { index, attempt, experiment, mode, n } = result;
    const key = `${index} ${attempt}`;
    if (merged.has(key)) {
      throw new UsageError(
        `run ${n} of ${experiment} in ${mode} appears in two of the folders, so they are not shards of the same suite`,
      );
    }
    merged.set(key, result);
  }
  const results = [...merged.values()].sort((a, b) => a.index - b.index || a.attempt - b.attempt);
  const last = results.at(-1);
  const known = new Set(shards.map(({ shard }) => shard!.index));
  const missing = Array.from({ length: count }, (_, i) => i + 1).filter((shard) => !known.has(shard));
  return [
    ...results,
    ...missing.map((shard, i) => ({
      index: (last?.index ?? -1) + 1 + i,
      experiment: `shard-${shard}-of-${count}`,
      mode: last?.mode ?? 'kraft',
      kafkaVersion: last?.kafkaVersion ?? '',
      n: 1,
      attempt: 1,
      outcome: 'not run' as const,
      reason: `the results of shard ${shard} of ${count} are missing`,
      tookMs: 0,
      folder: '',
    })),
  ];
}
