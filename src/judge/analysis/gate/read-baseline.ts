import { resolve } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import type { Results } from '../../formats/suite-json.ts';
import { getRepeatKey } from '../../numbers/repeats.ts';
import {
  findSuiteFile,
  findSuitesWith,
  mergeResults,
  readListedRuns,
  readResultList,
  readResults,
  suiteFiles,
} from '../../storage/read-results.ts';
import { unlessDamaged } from '../../storage/stored-file.ts';
import { filterConclusive } from '../../verdicts/outcomes.ts';
import { anchorNights } from '../compare/usual-range.ts';
import { advanceBaseline, keptNights } from './baseline.ts';
import { baselineFileName, readStoredBaseline } from './baseline-file.ts';

export const emptyBaseline: Results = {
  what: 'no earlier results',
  startedAt: new Date(0).toISOString(),
  seed: 0,
  parallel: 1,
  results: [],
};

type StoredSuite = Results & { folder: string };

/** The folders of all nights and shards in a folder, including those that have lost their suite.json. */
export const findNights = (folder: string): string[] =>
  findSuitesWith([...suiteFiles, baselineFileName], folder);

/**
 * A single night that was not made with `run --since` is returned as it is.
 * @param except the folder of the results that are being judged, which may be among the nights
 * @throws UsageError if the folder has no earlier results
 */
export function readBaseline(folder: string, except?: string): Results {
  const isJudged = (path: string): boolean => except !== undefined && resolve(path) === resolve(except);
  const { suites, unread } = listSuites(findNights(folder));
  const judged = suites.find((each) => isJudged(each.folder));
  const nights = groupIntoNights(suites.filter(({ startedAt }) => !judged || startedAt < judged.startedAt));
  if (isJudged(folder) || (judged && nights.length === 0))
    throw new UsageError(`${folder} has no earlier results than ${except}; specify another folder`);
  const isPlain = !judged && nights.length <= 1 && unread.size === 0 && !suites.some((each) => each.isGated);
  return isPlain ? readWholeNight(folder) : replayNights(nights, unread);
}

function readWholeNight(folder: string): Results {
  const night = readResults(folder, 'not run');
  return { ...night, damaged: listDamage(night) };
}

/**
 * Like `readBaseline`, for a comparison that is no gate. The night before a fix has usually failed, so its
 * runs count although no baseline would have them.
 */
export function readEarlierResults(folder: string): Results {
  const { suites, unread } = listSuites(findNights(folder));
  const nights = groupIntoNights(suites);
  if (nights.length <= 1 && unread.size === 0) return readWholeNight(folder);
  const { results, excluded = [], ...about } = replayNights(nights, unread);
  const known = new Set(results.map(getRepeatKey));
  const { added = [], others = [] } = Object.groupBy(excluded, (each) =>
    each.run && !known.has(getRepeatKey(each)) ? 'added' : 'others',
  );
  const all = [...results, ...added].map((result, index) => ({ ...result, index }));
  return { ...about, results: all, excluded: others };
}

/** The baseline of the suites in these folders. */
export function buildBaseline(folders: readonly string[]): Results {
  const { suites, unread } = listSuites(folders);
  return replayNights(groupIntoNights(suites), unread);
}

/** The error of each folder whose suite.json cannot be read. */
type Unread = ReadonlyMap<string, string>;

/** A damaged night must not block all later ones, so only its error is kept. */
function listSuites(folders: readonly string[]): { suites: StoredSuite[]; unread: Unread } {
  const unread = new Map<string, string>();
  const read = (folder: string): StoredSuite => {
    if (findSuiteFile(folder) === undefined) throw new UsageError(`${folder} has no suite.json`);
    return { ...readResultList(folder), folder };
  };
  const suites = folders.flatMap(
    (folder) =>
      unlessDamaged(
        () => read(folder),
        ({ message }) => unread.set(folder, message),
      ) ?? [],
  );
  return { suites, unread };
}

/**
 * The newest stored baseline that can be read stands for all nights before it.
 * @returns that baseline with the errors of newer ones, and the nights that it lacks
 */
function findStart(
  nights: readonly StoredSuite[][],
  unread: Unread,
): { start: Results; damaged: string[]; later: readonly StoredSuite[][] } {
  const damaged: string[] = [];
  for (const night of nights.filter(([suite]) => suite!.isGated).toReversed()) {
    const start = unlessDamaged(
      () => readStoredBaseline(night.map(({ folder }) => folder)),
      ({ message }) => damaged.push(message),
    );
    if (start !== undefined) return { start, damaged, later: nights.slice(nights.indexOf(night)) };
  }
  // A job may keep only its last night, whose baseline outlasts its suite.json.
  const salvaged = [...unread.keys()]
    .flatMap((folder) => unlessDamaged(() => readStoredBaseline([folder])) ?? [])
    .toSorted((a, b) => a.startedAt.localeCompare(b.startedAt));
  const start = salvaged.at(-1);
  const later = nights.filter(([suite]) => suite!.startedAt > (start?.startedAt ?? ''));
  return { start: start ?? emptyBaseline, damaged, later };
}

/** Each damaged file is reported to one night only. */
function replayNights(nights: readonly StoredSuite[][], unread: Unread): Results {
  const { start, damaged, later } = findStart(nights, unread);
  for (const [folder, error] of unread) if (!start.unreadFolders?.includes(folder)) damaged.push(error);
  let baseline = start;
  for (const suites of selectUsedNights(later)) {
    const night = unlessDamaged(
      () => readNight(suites),
      ({ message }) => damaged.push(message),
    );
    if (night === undefined) continue;
    damaged.push(...listDamage(night));
    const results = night.results.filter(({ isDamaged }) => !isDamaged);
    baseline = advanceBaseline(baseline, { ...night, results });
  }
  return { ...baseline, damaged, unreadFolders: [...unread.keys()] };
}

/** A baseline has the first and the last nights of each experiment, so those between them are not read. */
function selectUsedNights(nights: readonly StoredSuite[][]): StoredSuite[][] {
  const listed = nights.flatMap((night) =>
    Array.from(
      new Set(night.flatMap(({ results }) => filterConclusive(results).map(getRepeatKey))),
      (key) => ({ key, night }),
    ),
  );
  const used = new Set(
    [...Map.groupBy(listed, ({ key }) => key).values()]
      .flatMap((same) => [...same.slice(0, anchorNights), ...same.slice(-keptNights)])
      .map(({ night }) => night),
  );
  // The last night also explains why experiments have no baseline.
  return nights.filter((night) => used.has(night) || night === nights.at(-1));
}

const listDamage = ({ results }: Results): string[] =>
  results.filter(({ isDamaged }) => isDamaged).map(({ reason }) => reason!);

/** A night is usually stored either as shards or merged, but a folder can hold both. */
function readNight(suites: readonly StoredSuite[]): Results {
  const merged = suites.filter(({ shard, isGated }) => shard === undefined && isGated);
  return mergeResults(
    (merged.length > 0 ? merged : suites).map(({ folder, ...listed }) =>
      readListedRuns(folder, listed, 'not run'),
    ),
  );
}

const nightMs = 12 * 3_600_000;

/** The oldest night is first. */
function groupIntoNights(suites: readonly StoredSuite[]): StoredSuite[][] {
  const nights: StoredSuite[][] = [];
  for (const suite of suites.toSorted((a, b) => a.startedAt.localeCompare(b.startedAt))) {
    const last = nights.at(-1);
    if (last?.every((other) => areSameNight(other, suite))) last.push(suite);
    else nights.push([suite]);
  }
  return nights;
}

/**
 * Each `run --since` is a night of its own, however soon it follows the last one, unless it is another shard.
 */
function areSameNight(earlier: Results, later: Results): boolean {
  if (Date.parse(later.startedAt) - Date.parse(earlier.startedAt) >= nightMs) return false;
  if (later.shard !== undefined && later.shard.index === earlier.shard?.index) return false;
  if (!earlier.isGated && !later.isGated) return true;
  return earlier.startedAt === later.startedAt || (later.shard !== undefined && earlier.seed === later.seed);
}
