/**
 * Writes a history to a file: one JSON object per line, first the header. Lines are appended during the run,
 * so that a crash loses only the last ones. The file is compressed when the run has ended.
 * Secrets are removed here, so nothing that is computed from a history has any.
 */
import {
  closeSync,
  createReadStream,
  createWriteStream,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip, gzipSync } from 'node:zlib';
import { EnvironmentError } from '../../base/errors.ts';
import { maskData } from '../../base/secrets/mask-data.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import type { Entry } from './entry.ts';
import { maskEntry } from './mask-entry.ts';

/** Version 2 has no reads of the probe (`fetch`). */
export const journalVersion = 4;

export interface JournalHeader {
  type: 'header';
  format: 'kafka-chaos-history';
  version: number;
  startedAt: string;
  experiment: string;
  /** Everything else that is needed to evaluate the history (judge/formats/run-facts.ts). */
  facts: Readonly<Record<string, unknown>>;
}

export interface Journal {
  /** Writes the header. Until then entries are kept in memory. */
  begin(about: Pick<JournalHeader, 'experiment' | 'facts'> & { startedAt: Date }): void;
  append(entry: Entry): void;
  /** Writes the entries so far, so that the file can be read. */
  flush(): void;
  /**
   * Closes the file and compresses it to `<path>.gz`.
   * @returns the path of the compressed file
   * @throws EnvironmentError if any line could not be written, for example because the disk is full
   */
  finish(): Promise<string>;
  /** Closes the file without compression. Later entries are dropped. */
  close(): void;
}

/** Lines are written in batches. A `kill -9` loses at most this much time. */
const flushEveryMs = 100;

const toLine = (entry: Entry): string => `${JSON.stringify(maskEntry(entry))}\n`;

/** Adds entries to a compressed history. If the disk is full, the old file remains. */
export function extendJournal(path: string, entries: readonly Entry[]): void {
  writeWholeFile(path, Buffer.concat([readFileSync(path), gzipSync(entries.map(toLine).join(''))]));
}

export function openJournal(path: string): Journal {
  const file = openSync(path, 'wx');
  let buffered = '';
  let isOpen = true;
  let hasBegun = false;
  let failure: Error | undefined;
  const flush = () => {
    if (!hasBegun) return;
    try {
      // On a full disk, writeSync would write a part of the lines without an error.
      if (buffered !== '' && failure === undefined) writeFileSync(file, buffered);
    } catch (error) {
      // Stop writing: a history with a gap gives wrong results. `finish` reports the error.
      failure = error as Error;
    }
    buffered = '';
  };
  const timer = setInterval(flush, flushEveryMs);
  const close = () => {
    if (!isOpen) return;
    isOpen = false;
    clearInterval(timer);
    flush();
    closeSync(file);
    // A history without a header is useless.
    if (!hasBegun) rmSync(path);
  };
  return {
    begin({ startedAt, experiment, facts }) {
      const header: JournalHeader = {
        type: 'header',
        format: 'kafka-chaos-history',
        version: journalVersion,
        startedAt: startedAt.toISOString(),
        experiment,
        facts: maskData(facts),
      };
      buffered = `${JSON.stringify(header)}\n${buffered}`;
      hasBegun = true;
    },
    append(entry) {
      if (isOpen) buffered += toLine(entry);
    },
    flush,
    close,
    async finish() {
      try {
        close();
        if (failure !== undefined) throw failure;
        await pipeline(createReadStream(path), createGzip(), createWriteStream(`${path}.gz`));
      } catch (error) {
        const message = `could not write the history to ${path}: ${(error as Error).message}`;
        throw new EnvironmentError(message, { cause: error });
      }
      rmSync(path);
      return `${path}.gz`;
    },
  };
}
