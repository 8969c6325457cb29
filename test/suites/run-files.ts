/** Runs the live test files that have not passed yet, and keeps the journal. */
import { UsageError } from '../../src/base/errors.ts';
import type { Say } from '../../src/base/say.ts';
import { shortenList } from '../../src/base/text/words.ts';
import { hashFile, identifyCode, listChangedFiles } from './checkout.ts';
import { type Attempt, appendAttempt, type Verdict } from './journal.ts';
import { formatFile, hasPassed, readStatus } from './status.ts';
import type { LiveFile, LiveSuite } from './suites.ts';

export interface FileRunner {
  /** If it throws, no file is blamed. */
  prepare(suite: LiveSuite): Promise<void>;
  /** @param done the names of the tests to leave out */
  run(file: LiveFile, done: readonly string[]): Promise<Verdict>;
}

/**
 * @param words names of suites, or parts of paths; none selects all files
 * @throws UsageError if a word selects nothing
 */
export function selectFiles(files: readonly LiveFile[], words: readonly string[]): LiveFile[] {
  const selected = words.flatMap((word) => {
    const ofSuite = files.filter(({ suite }) => suite.name === word);
    const found = ofSuite.length > 0 ? ofSuite : files.filter(({ path }) => path.includes(word));
    if (found.length === 0) throw new UsageError(`no suite or file matches "${word}"; --status lists them`);
    return found;
  });
  return [...new Set(words.length === 0 ? files : selected)];
}

/** Cancels all passes before the first file is repeated, so that an interruption forgets none of them. */
export function reopenFiles(root: string, files: readonly LiveFile[]): void {
  requireCommitted(root);
  for (const { path } of readStatus(root, files).filter(
    (file) => hasPassed(file) || file.doneTests.length > 0,
  ))
    appendAttempt(root, { ...createAttempt(root, path), outcome: 'reopened' });
}

/** @throws UsageError if the code is not that of a commit */
export async function runFiles(
  root: string,
  files: readonly LiveFile[],
  runner: FileRunner,
  say: Say,
): Promise<void> {
  // Known failures come last. Otherwise, each resumption would spend its first hours on them.
  const open = readStatus(root, files)
    .filter((file) => !hasPassed(file))
    .sort((a, b) => Number(isKnownProblem(a.state)) - Number(isKnownProblem(b.state)));
  for (const [i, file] of open.entries()) {
    requireCommitted(root);
    await runner.prepare(file.suite);
    say(`── ${i + 1} of ${open.length}: ${file.path}`);
    const attempt = createAttempt(root, file.path);
    appendAttempt(root, attempt);
    const verdict = await runner.run(file, file.doneTests);
    const changed = shortenList(listChangedFiles(root, attempt.commit).join(', '));
    if (changed !== '')
      throw new UsageError(
        `${changed} changed while ${file.path} ran, so its result does not count; run the tests in a worktree that you do not edit`,
      );
    appendAttempt(root, { ...attempt, ...verdict, tookMs: Date.now() - Date.parse(attempt.startedAt) });
    say(formatFile(readStatus(root, [file])[0]!));
  }
}

const isKnownProblem = (state: string): boolean => state === 'failed' || state === 'skipped';

function requireCommitted(root: string): void {
  const changed = shortenList(listChangedFiles(root, 'HEAD').join(', '));
  if (changed !== '') throw new UsageError(`each result belongs to a commit, so commit ${changed} first`);
}

const createAttempt = (root: string, path: string): Attempt => ({
  path,
  outcome: 'interrupted',
  startedAt: new Date().toISOString(),
  ...identifyCode(root),
  fileHash: hashFile(root, path),
});
