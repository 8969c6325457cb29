import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import { resultsFolder } from '../base/installation.ts';
import { tryLock } from '../base/lock.ts';
import { shortenPath } from '../base/shorten-path.ts';
import { createFolder, describeCause, removeFiles } from '../base/write-files.ts';
import { baselineFileName } from '../judge/analysis/gate/baseline-file.ts';
import { shortenName } from '../judge/formats/run-folder.ts';
import { installedExtensions } from './extension.ts';
import { riskFileNames } from './risks/risk-files.ts';

/** A locked folder: no other kafka-chaos writes to it until it is disposed, or this process ends. */
interface ResultsFolder extends Disposable {
  path: string;
}

/**
 * Creates the folder of a suite: `requested`, or `results/<utc>-<what>`.
 * @throws UsageError if it cannot be written to, or is not empty: results are never mixed or overwritten
 */
export async function createResultsFolder(
  requested: string | undefined,
  what: string,
  now: Date,
): Promise<ResultsFolder> {
  const path = resolve(requested ?? join(resultsFolder, shortenName(`${formatUtc(now)}-${what}`)));
  const folder = await lockResultsFolder(createWritable(path, requested === undefined));
  if (readdirSync(folder.path).length === 0) return folder;
  folder[Symbol.dispose]();
  throw describeUsedFolder(path);
}

/** @throws UsageError like {@link createResultsFolder}, but creates nothing */
export function refuseUsedFolder(path: string): void {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  if (isFolder && readdirSync(path).length > 0) throw describeUsedFolder(resolve(path));
}

/** Empties the folder of a command that has stopped before its first run, so that it can be used again. */
export function removePreparations(path: string): void {
  const names = existsSync(path) ? readdirSync(path) : [];
  const markers = installedExtensions.flatMap(({ documents }) => documents?.marker ?? []);
  const preparedFiles = ['suite.json', baselineFileName, ...markers, ...riskFileNames];
  const isPrepared = (name: string): boolean => preparedFiles.includes(name) || isEmptyTree(join(path, name));
  if (names.every(isPrepared)) removeFiles(names.map((name) => join(path, name)));
}

const isEmptyTree = (path: string): boolean =>
  lstatSync(path).isDirectory() && readdirSync(path).every((name) => isEmptyTree(join(path, name)));

const describeUsedFolder = (path: string) =>
  new UsageError(`${shortenPath(path)} is not empty; choose a new folder for these results`);

/**
 * Locks an existing folder.
 * @throws UsageError if another kafka-chaos writes to it
 */
export async function lockResultsFolder(path: string): Promise<ResultsFolder> {
  const hash = createHash('sha256').update(realpathSync(path)).digest('hex').slice(0, 16);
  const lock = await tryLock(`results-${hash}`);
  if (lock !== undefined) return { path, [Symbol.dispose]: () => lock[Symbol.dispose]() };
  throw new UsageError(
    `another kafka-chaos process is writing to ${path}; wait for that process to finish, or choose another folder`,
  );
}

function createWritable(path: string, isNew: boolean): string {
  try {
    const folder = isNew ? createNew(path) : path;
    createFolder(folder);
    accessSync(folder, constants.W_OK);
    return folder;
  } catch (error) {
    throw new UsageError(`results cannot be written to ${path}: ${describeCause(error as Error)}`);
  }
}

/** Adds a number to the name if another suite began in the same second. */
function createNew(path: string): string {
  createFolder(dirname(path));
  for (let n = 1; ; n++) {
    const name = n === 1 ? path : `${path}-${n}`;
    try {
      mkdirSync(name);
      return name;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

/** @throws EnvironmentError if the files cannot be written */
export function writeInto(folder: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new EnvironmentError(`results cannot be written to ${folder}: ${(error as Error).message}`);
  }
}

/** 20261124T101500Z: sorts by time, and is safe for every file system. */
function formatUtc(time: Date): string {
  return time.toISOString().replace(/[-:]|\.\d+/g, '');
}
