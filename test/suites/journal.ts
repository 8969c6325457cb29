/**
 * The attempts to run live test files, one in each line. The journal is committed, so that another machine
 * can resume. Lines are only appended, so git can merge the journals of two machines.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const journalPath = 'test/live/journal.ndjson';

export interface Verdict {
  /** `reopened` is no attempt: it cancels an earlier pass. */
  outcome: 'passed' | 'failed' | 'skipped' | 'interrupted' | 'reopened';
  /** The names of the tests that failed or were skipped. */
  problems?: string[];
  /** The tests that have passed, although the file has not. */
  passedTests?: string[];
}

export interface Attempt extends Verdict {
  path: string;
  startedAt: string;
  /** The version in package.json. The attempt counts for no other version. */
  version: string;
  commit: string;
  /** Of all files except the journal, so it stays the same if a commit has only the journal. */
  codeHash: string;
  fileHash: string;
  tookMs?: number;
}

const readText = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

/** An attempt is written twice: as `interrupted` when it starts, and with its outcome when it ends. */
export function appendAttempt(root: string, attempt: Attempt): void {
  const path = join(root, journalPath);
  const separator = /[^\n]$/.test(readText(path)) ? '\n' : '';
  appendFileSync(path, `${separator}${JSON.stringify(attempt)}\n`, { flush: true });
}

/** @returns the oldest first */
export function readAttempts(root: string): Attempt[] {
  const lines = readText(join(root, journalPath)).split('\n').flatMap(parseLine);
  const byAttempt = Map.groupBy(lines, ({ path, startedAt }) => `${path} ${startedAt}`);
  return Array.from(byAttempt.values(), (same) => same.at(-1)!).sort(
    (a, b) => Date.parse(a.startedAt) - Date.parse(b.startedAt),
  );
}

function parseLine(line: string): Attempt[] {
  try {
    return [JSON.parse(line)];
  } catch {
    // A full disk can leave half a line. The attempt then remains interrupted.
    return [];
  }
}
