/**
 * The longest pause in logs of Java's garbage collectors, which Kafka's start script writes as
 * kafkaServer-gc.log.
 */
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { readTextFile } from '../../../base/text/read-text-file.ts';

/** Kafka begins a new file after 100 MiB. */
const maxMegabytes = 200;

/** Each has the length in its group. Java writes a decimal comma in some countries. */
const formats: readonly (readonly [pattern: RegExp, unitMs: number])[] = [
  // Since Java 9, all collectors.
  [/\bGC\(\d+\) (?:[YyO]: )?Pause .{0,200} (\d+[.,]\d+)ms\b/, 1],
  // ZGC does not pause if memory is short, but stops each thread that needs some.
  [/\bAllocation Stall \(.{0,200}\) (\d+[.,]\d+)ms\b/, 1],
  // Safepoints, if they are logged, include the time until all threads have stopped.
  [/\bapplication threads were stopped: (\d+[.,]\d+) seconds/, 1_000],
  [/\bSafepoint ".{0,300} Total: (\d+) ns/, 1e-6],
  // Java 8. The last time of a line is that of the whole collection.
  [/, (\d+[.,]\d+) secs\]\s*(?:\[Times: .{0,100})?$/, 1_000],
];

/** Java 8 logs the phases beside which the broker runs like pauses. */
const concurrentPhase = /\[GC concurrent-[^\]]{0,100}\]/g;

export interface LongestPause {
  ms: number;
  file: string;
  /** How many pauses all files have. */
  pauses: number;
  files: number;
}

/**
 * @param paths files, or folders: their files with "gc" in the name, also those in subfolders
 * @throws UsageError if a file cannot be read, because the longest pause could be in it
 */
export function readLongestPause(paths: readonly string[]): LongestPause {
  const longest: LongestPause = { ms: -1, file: '', pauses: 0, files: 0 };
  const unread: string[] = [];
  for (const path of paths) {
    const pausesBefore = longest.pauses;
    const unreadBefore = unread.length;
    for (const file of listLogs(path)) {
      try {
        const pauses = readPauses(file);
        const ms = pauses.reduce((a, b) => Math.max(a, b), -1);
        longest.files++;
        longest.pauses += pauses.length;
        if (ms > longest.ms) Object.assign(longest, { ms, file });
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        unread.push(error.message);
      }
    }
    if (longest.pauses === pausesBefore && unread.length === unreadBefore)
      unread.push(`${path}: no GC pauses found`);
  }
  if (unread.length > 0)
    throw new UsageError(
      `${unread.join('; ')}; your longest pause could be in any log, so specify only readable files such as kafkaServer-gc.log, or use --longest-pause`,
    );
  return longest;
}

/** Such a log was written by a JVM that has ended or begun a new file before its first collection. */
const isUnusedLog = (text: string): boolean =>
  /\]\[gc[\w, ]*\] Using \w/.test(text) && !/\bGC\(\d+\)/.test(text);

/** @throws UsageError if the file cannot be read, or is in an unknown format */
function readPauses(file: string): number[] {
  const text = readTextFile(file, { allowLatin1: true, isLog: true, maxMegabytes });
  const pauses = text
    .split('\n')
    .flatMap(unwrapJson)
    .flatMap((line) => parsePause(line.replace(concurrentPhase, '')) ?? []);
  if (pauses.length === 0 && !isUnusedLog(text)) throw new UsageError(`${file}: no GC pauses found`);
  return pauses;
}

/** Docker, journald and log shippers wrap each line in JSON. Each has its own name for the field. */
function unwrapJson(line: string): string[] {
  if (!line.startsWith('{"') && !line.startsWith('{ "')) return [line];
  try {
    const texts: string[] = [];
    JSON.parse(line, (_, value) => typeof value === 'string' && texts.push(...value.split(/\r?\n/)));
    return texts;
  } catch {
    // The last line of a log can be incomplete.
    return [line];
  }
}

function listLogs(path: string): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path];
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /gc/i.test(basename(name)))
    .map((name) => join(path, name));
  // A log that has just begun is empty.
  return files.filter((file) => {
    const stats = statSync(file, { throwIfNoEntry: false });
    return stats?.isFile() && stats.size > 0;
  });
}

function parsePause(line: string): number | undefined {
  for (const [pattern, unitMs] of formats) {
    const length = pattern.exec(line)?.[1];
    if (length !== undefined) return Number(length.replace(',', '.')) * unitMs;
  }
  return undefined;
}
