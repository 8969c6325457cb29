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

/** Each has the length in its group. The time of a line is the end of its pause, unless `isAtStart`. */
const formats: readonly (readonly [pattern: RegExp, unitMs: number, isAtStart?: true])[] = [
  // Since Java 9, all collectors.
  [/\bGC\(\d+\) (?:[YyO]: )?Pause .{0,200} (\d+[.,]\d+)ms\b/, 1],
  // ZGC does not pause if memory is short, but stops each thread that needs some.
  [/\bAllocation Stall \(.{0,200}\) (\d+[.,]\d+)ms\b/, 1],
  // Safepoints, if they are logged, include the time until all threads have stopped.
  [/\bapplication threads were stopped: (\d+[.,]\d+) seconds/, 1_000],
  [/\bSafepoint ".{0,300} Total: (\d+) ns/, 1e-6],
  // Java 8. The last time of a line is that of the whole collection.
  [/, (\d+[.,]\d+) secs\]\s*(?:\[Times: .{0,100})?$/, 1_000, true],
];

/** Java 8 logs the phases beside which the broker runs like pauses. */
const concurrentPhase = /\[GC concurrent-[^\]]{0,100}\]/g;

const dateStamp = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}[+-]\d{4}/;
const uptimeStamp = /\[(\d+[.,]\d+)s *\]|\[(\d+)ms *\]|^(\d+[.,]\d+): /;

interface Pause {
  ms: number;
  /** NaN if the log has no times. */
  startMs: number;
}

export interface LongestPause {
  /** Pauses without time for a heartbeat between them count as one. */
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
        const ms = findLongestFreezeMs(pauses);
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

/** A heartbeat takes a few milliseconds, and longer if it waits behind the backlog of a long pause. */
const getHeartbeatMs = (pauseMs: number): number => Math.min(100, Math.max(10, pauseMs / 10));

function findLongestFreezeMs(pauses: readonly Pause[]): number {
  let longestMs = -1;
  let freeze = { startMs: NaN, endMs: NaN, lastMs: 0 };
  for (const { startMs, ms } of pauses) {
    const endMs = startMs + ms;
    // The uptime begins anew after a restart. A safepoint and its collection overlap.
    const continues =
      endMs >= freeze.startMs && startMs - freeze.endMs < getHeartbeatMs(Math.max(ms, freeze.lastMs));
    freeze = continues
      ? { startMs: Math.min(startMs, freeze.startMs), endMs: Math.max(endMs, freeze.endMs), lastMs: ms }
      : { startMs, endMs, lastMs: ms };
    longestMs = Math.max(longestMs, continues ? freeze.endMs - freeze.startMs : ms);
  }
  return longestMs;
}

/** Such a log was written by a JVM that has ended or begun a new file before its first collection. */
const isUnusedLog = (text: string): boolean =>
  /\]\[gc[\w, ]*\] Using \w/.test(text) && !/\bGC\(\d+\)/.test(text);

/** @throws UsageError if the file cannot be read, or is in an unknown format */
function readPauses(file: string): Pause[] {
  const text = readTextFile(file, { allowLatin1: true, isLog: true, maxMegabytes });
  const pauses: Pause[] = [];
  let timeMs = NaN;
  for (const line of text.split('\n').flatMap(unwrapJson)) {
    // Java 8 can spread a collection over several lines.
    timeMs = parseTimeMs(line) ?? timeMs;
    const pause = parsePause(line.replace(concurrentPhase, ''), timeMs);
    if (pause !== undefined) pauses.push(pause);
  }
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

/** Java writes a decimal comma in some countries. */
const parseDecimal = (text: string): number => Number(text.replace(',', '.'));

function parseTimeMs(line: string): number | undefined {
  const date = dateStamp.exec(line)?.[0];
  if (date !== undefined) return Date.parse(date.replace(',', '.'));
  const [, seconds, ms, secondsOfJava8] = uptimeStamp.exec(line) ?? [];
  const uptime = seconds ?? secondsOfJava8 ?? ms;
  return uptime === undefined ? undefined : parseDecimal(uptime) * (ms === undefined ? 1_000 : 1);
}

function parsePause(line: string, timeMs: number): Pause | undefined {
  for (const [pattern, unitMs, isAtStart] of formats) {
    const length = pattern.exec(line)?.[1];
    if (length === undefined) continue;
    const ms = parseDecimal(length) * unitMs;
    return { ms, startMs: isAtStart ? timeMs : timeMs - ms };
  }
  return undefined;
}
