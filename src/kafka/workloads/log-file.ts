/**
 * The log of a program that kafka-chaos has started. A program can log in a loop, so a file has at most
 * 10 MB: its beginning, the lines around each fault, and its end.
 */

import { createWriteStream } from 'node:fs';
import { maskText } from '../../base/secrets/mask-text.ts';
import { pluralize } from '../../base/text/words.ts';
import { getSteadyMs } from '../../model/cluster/steady-time.ts';

/** A program that outlives a run has a function, which names the file of the present run. */
export type LogPath = string | undefined | (() => string | undefined);

interface LogFile {
  write(line: string): void;
  /** The last lines, for error messages. */
  last(): readonly string[];
  close(): void;
}

interface BoundedFile extends Omit<LogFile, 'last'> {
  path: string;
  markFault(): void;
}

/** Enough to reach the first line of a Java stack trace. */
const lastLines = 300;
const maxLineLength = 20_000;
const beginningBytes = 4e6;
/** Before a fault, after it, and at the end. */
const contextBytes = 200e3;
const maxMarks = 14;

const openFiles = new Set<BoundedFile>();

/** A fault begins or ends now. A process executes one run at a time, so this concerns all of its logs. */
export function markFaultInLogs(): void {
  for (const file of openFiles) file.markFault();
}

/** Without a line, there is no file. */
export function openLogFile(wanted: LogPath): LogFile {
  let file: BoundedFile | undefined;
  let isClosed = false;
  const recent: string[] = [];
  return {
    write(printed) {
      const line = maskText(printed).slice(0, maxLineLength);
      recent.push(line);
      if (recent.length > lastLines) recent.shift();
      const path = typeof wanted === 'function' ? wanted() : wanted;
      if (path === undefined || isClosed) return;
      if (file?.path !== path) {
        file?.close();
        file = openBoundedFile(path);
      }
      file.write(line);
    },
    last: () => recent,
    close() {
      isClosed = true;
      file?.close();
    },
  };
}

function openBoundedFile(path: string): BoundedFile {
  // Without its log, the program continues.
  const stream = createWriteStream(path).on('error', () => {});
  /** So much is written at once. Of later lines, only the newest are held. */
  let freeBytes = beginningBytes;
  let held = { lines: [] as string[], bytes: 0, dropped: 0 };
  let marks = 0;
  const writeHeld = (): void => {
    if (held.dropped > 0) stream.write(`… kafka-chaos left out ${pluralize(held.dropped, 'line')} …\n`);
    stream.write(held.lines.join(''));
    held = { lines: [], bytes: 0, dropped: 0 };
  };
  const file: BoundedFile = {
    path,
    write(printed) {
      const line = `${addTime(printed)}\n`;
      const bytes = Buffer.byteLength(line);
      freeBytes -= bytes;
      if (freeBytes >= 0) return void stream.write(line);
      held.lines.push(line);
      held.bytes += bytes;
      for (; held.bytes > contextBytes; held.dropped++) held.bytes -= Buffer.byteLength(held.lines.shift()!);
    },
    markFault() {
      if (freeBytes >= contextBytes || ++marks > maxMarks) return;
      writeHeld();
      freeBytes = contextBytes;
    },
    close() {
      if (!openFiles.delete(file)) return;
      writeHeld();
      stream.end();
    },
  };
  openFiles.add(file);
  return file;
}

/** In the format of Kafka's logs, so that reports find the lines around a fault. */
function addTime(line: string): string {
  if (line.startsWith('[2')) return line;
  return `[${new Date(getSteadyMs()).toISOString().replace('.', ',').replace('Z', '')}] INFO ${line}`;
}
