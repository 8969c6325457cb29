/** Marks are lines that other programs append to a file. */
import { appendFileSync, closeSync, constants, openSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { maskText } from '../../base/secrets/mask-text.ts';
import { listWatches } from './running-watches.ts';

/** The command of a watch gets the path of the file in this variable. */
export const marksVariable = 'KAFKA_CHAOS_MARKS';
export const findMarksFile = (folder: string): string => join(folder, 'marks.txt');

const pollMs = 100;
const longestMark = 200;

/** One line, which cannot control a terminal. */
export const cleanMark = (text: string): string =>
  maskText(text)
    .replaceAll(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .slice(0, longestMark);

/** Creates the file, and reports each new line. Disposing it removes the file. */
export function followMarks(path: string, onMark: (text: string) => void): Disposable {
  const file = openSync(path, 'a+');
  const decoder = new StringDecoder();
  const buffer = Buffer.alloc(16_384);
  let position = 0;
  let rest = '';
  const read = () => {
    const length = readSync(file, buffer, { position });
    position += length;
    const lines = `${rest}${decoder.write(buffer.subarray(0, length))}`.split('\n');
    rest = lines.pop()!.slice(0, longestMark);
    for (const text of lines.map(cleanMark)) if (text !== '') onMark(text);
  };
  const timer = setInterval(read, pollMs);
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      read();
      closeSync(file);
      rmSync(path, { force: true });
    },
  };
}

/**
 * Adds a mark to the watch whose command this is, or else to all watches of this user.
 * @returns how many got it
 */
export function addMark(text: string): number {
  const own = process.env[marksVariable];
  const running = () => listWatches().filter(({ isRunning }) => isRunning);
  const paths = own ? [own] : running().map(({ entry }) => findMarksFile(entry.folder));
  return paths.filter((path) => append(path, `${cleanMark(text)}\n`)).length;
}

/** The file exists only while its watch measures. */
function append(path: string, line: string): boolean {
  try {
    const file = openSync(path, constants.O_WRONLY | constants.O_APPEND);
    appendFileSync(file, line);
    closeSync(file);
    return true;
  } catch {
    return false;
  }
}
