/** The longest pause in logs of Java's garbage collectors, which Kafka's start script writes as kafkaServer-gc.log. */
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { readTextFile } from '../../text/read-text-file.ts';

/** Kafka begins a new file after 100 MiB. */
const maxMegabytes = 200;

/** Each has the length in its group. Java writes a decimal comma in some countries. */
const formats: readonly (readonly [pattern: RegExp, unitMs: number])[] = [
  // Since Java 9, all collectors.
  [/\bGC\(\d+\) (?:[YyO]: )?Pause .{0,200} (\d+[.,]\d+)ms\s*$/, 1],
  // ZGC does not pause if memory is short, but stops each thread that needs some.
  [/\bAllocation Stall \(.{0,200}\) (\d+[.,]\d+)ms\s*$/, 1],
  // Safepoints, if they are logged, include the time until all threads have stopped.
  [/\bapplication threads were stopped: (\d+[.,]\d+) seconds/, 1_000],
  [/\bSafepoint ".{0,300} Total: (\d+) ns/, 1e-6],
  // Java 8. The last time of a line is that of the whole collection.
  [/, (\d+[.,]\d+) secs\] *(?:\[Times: .{0,100})?$/, 1_000],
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
 * @throws UsageError if a path cannot be read, or has no pause
 */
export function readLongestPause(paths: readonly string[]): LongestPause {
  const longest = { ms: -1, file: '', pauses: 0, files: 0 };
  for (const path of paths) {
    const pausesBefore = longest.pauses;
    for (const file of listLogs(path)) {
      longest.files++;
      for (const line of readTextFile(file, { allowLatin1: true, maxMegabytes }).split('\n')) {
        const ms = parsePause(line.replace(concurrentPhase, ''));
        if (ms === undefined) continue;
        longest.pauses++;
        if (ms > longest.ms) Object.assign(longest, { ms, file });
      }
    }
    if (longest.pauses === pausesBefore) {
      throw new UsageError(
        `${path}: no GC pauses found; specify a broker's kafkaServer-gc.log, or use --longest-pause`,
      );
    }
  }
  return longest;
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
