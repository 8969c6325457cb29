/** Writes files whole or not at all: into temporary files first, which a rename then puts in place. */
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { getSystemErrorMessage } from 'node:util';
import { EnvironmentError } from './errors.ts';

type Content = string | Uint8Array;

export interface FileToWrite {
  path: string;
  content: Content;
  /** The permissions. By default, a file that is replaced keeps its own. */
  mode?: number;
}

interface WriteOptions {
  /** Creates the folders that do not exist. */
  createsFolders?: boolean;
  /** Waits for the disk, so that the files also survive a crash of the machine. */
  flush?: boolean;
}

/**
 * Writes all files before it replaces the first, so a full disk leaves the earlier files as they were.
 * @returns the folders that it has created
 * @throws EnvironmentError with the file and the cause
 */
export function writeFiles(
  files: readonly FileToWrite[],
  { createsFolders = false, flush = false }: WriteOptions = {},
): string[] {
  const newFolders: string[] = [];
  const temporary = new Map<string, string>();
  const attempt = (path: string, work: () => void): void => {
    try {
      work();
    } catch (cause) {
      removeFiles([...temporary.values(), ...newFolders]);
      throw new EnvironmentError(`cannot write ${path}: ${describeCause(cause as Error)}`, { cause });
    }
  };
  for (const { path, content, mode } of files)
    attempt(path, () => {
      const newFolder = createsFolders && createFolder(dirname(path));
      if (newFolder) newFolders.push(newFolder);
      const existing = lstatSync(path, { throwIfNoEntry: false });
      // A rename would replace a link or a device, such as /dev/stdout, instead of writing to it.
      if (existing?.isFile() === false) return writeFileSync(path, content);
      temporary.set(path, `${path}.${process.pid}.new`);
      writeFileSync(temporary.get(path)!, content, { mode: mode ?? existing?.mode, flush });
    });
  for (const [path, written] of temporary) attempt(path, () => renameSync(written, path));
  return newFolders;
}

/** @throws EnvironmentError with the file and the cause */
export function writeWholeFile(path: string, content: Content): void {
  writeFiles([{ path, content }]);
}

/** Creates a folder and its parents. @returns the first folder that it has created */
export function createFolder(path: string): string | undefined {
  try {
    return mkdirSync(path, { recursive: true });
  } catch (error) {
    // On a read-only file system, Node reports ENOENT. The nearest existing parent has the real cause.
    let parent = path;
    while (!existsSync(parent) && parent !== dirname(parent)) parent = dirname(parent);
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') accessSync(parent, constants.W_OK);
    throw error;
  }
}

/** Cleans up after an error, which a second error must not hide. */
export function removeFiles(paths: readonly string[]): void {
  for (const path of paths) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch {
      // A path that could not be created may not be removable either.
    }
  }
}

/** Node's own message would name the temporary file. */
export const describeCause = ({ errno, code, message }: NodeJS.ErrnoException): string =>
  errno === undefined ? message : `${getSystemErrorMessage(errno)} (${code})`;
