/** The files that `init` is about to write. It writes all of them or none, and overwrites nothing. */

import { closeSync, existsSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';

export interface NewFile {
  path: string;
  text: string;
  /** What it contains, for the terminal. */
  summary: string;
}

export interface Draft {
  files: NewFile[];
  /** Sentences about what is unknown, or left for the user to do. */
  notes: string[];
  /** The team's own files, if they were read for the draft. Reading a large cluster again takes a second. */
  setup?: SetupFiles | undefined;
}

/** Something that is left for the user to do. */
export interface Task {
  text: string;
  /** Lines to copy, which must not be wrapped. */
  code?: string[];
}

export function refuseExisting(paths: readonly string[]): void {
  const existing = paths.find((path) => existsSync(path));
  if (existing !== undefined)
    throw new UsageError(`${existing} already exists, and init overwrites nothing; move or remove it first`);
}

/** @throws UsageError if a file exists or cannot be written */
export function writeNewFiles(files: readonly NewFile[]): void {
  const created: string[] = [];
  for (const { path, text } of files) {
    try {
      const newFolder = mkdirSync(dirname(path), { recursive: true });
      if (newFolder !== undefined) created.push(newFolder);
      // Creating it first tells a file of the user from one that a full disk has cut short.
      closeSync(openSync(path, 'wx'));
      created.push(path);
      writeFileSync(path, text);
    } catch (error) {
      for (const each of created) rmSync(each, { recursive: true, force: true });
      throw new UsageError(
        `cannot write ${path} (${(error as Error).message}); fix that, and run init again`,
      );
    }
  }
}
