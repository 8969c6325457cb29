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
  /** How many files have pauses. */
  files: number;
  /** The other files of the folders, each with the reason: "logs/gc.log.3: no GC pauses found". */
  skipped: string[];
}

/**
 * @param paths files, or folders: their files with "gc" in the name, also those in subfolders
 * @throws UsageError if a path has no pause that can be read
 */
export function readLongestPause(paths: readonly string[]): LongestPause {
  const longest: LongestPause = { ms: -1, file: '', pauses: 0, files: 0, skipped: [] };
  for (const path of paths) {
    const filesBefore = longest.files;
    const skipped: string[] = [];
    for (const file of listLogs(path)) {
      try {
        const pauses = readPauses(file);
        const ms = pauses.reduce((a, b) => Math.max(a, b));
        longest.files++;
        longest.pauses += pauses.length;
        if (ms > longest.ms) Object.assign(longest, { ms, file });
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        skipped.push(error.message);
      }
    }
    if (longest.files === filesBefore) {
      const reasons = skipped.join('; ') || `${path}: no GC pauses found`;
      throw new UsageError(`${reasons}; specify a broker's kafkaServer-gc.log, or use --longest-pause`);
    }
    longest.skipped.push(...skipped);
  }
  return longest;
}

/** @throws UsageError if the file cannot be read, or has no pause */
function readPauses(file: string): number[] {
  const pauses = readTextFile(file, { allowLatin1: true, isLog: true, maxMegabytes })
    .split('\n')
    .flatMap(unwrapJson)
    .flatMap((line) => parsePause(line.replace(concurrentPhase, '')) ?? []);
  if (pauses.length === 0) throw new UsageError(`${file}: no GC pauses found`);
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
