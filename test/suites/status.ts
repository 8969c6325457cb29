/** Which live test files have passed, according to the journal. */
import { formatLongDuration, pluralize, shortenList } from '../../src/base/text/words.ts';
import { hashFile, identifyCode, listChangedSources, readVersion } from './checkout.ts';
import { type Attempt, readAttempts } from './journal.ts';
import type { LiveFile } from './suites.ts';

type State =
  | Attempt['outcome']
  | 'not run'
  | 'edited since it passed'
  | 'passed on older source'
  | 'passed only on a retry';

export interface FileStatus extends LiveFile {
  state: State;
  /** With the present version, the oldest first. */
  attempts: Attempt[];
  /** The tests that the next attempt need not repeat. */
  doneTests: string[];
}

export const hasPassed = ({ state }: FileStatus): boolean =>
  state === 'passed' || state === 'passed only on a retry';

export function readStatus(root: string, files: readonly LiveFile[]): FileStatus[] {
  const version = readVersion(root);
  const recent = readAttempts(root).filter((attempt) => attempt.version === version);
  const { codeHash } = identifyCode(root);
  const holding = new Map<string, boolean>();
  const holds = (attempt: Attempt): boolean =>
    holding.getOrInsertComputed(attempt.commit, (commit) => {
      const changed = listChangedSources(root, commit);
      return changed === undefined ? attempt.codeHash === codeHash : changed.length === 0;
    });
  return files.map((file) => {
    const attempts = recent.filter(({ path }) => path === file.path);
    const fileHash = hashFile(root, file.path);
    const doneTests = file.isResumable ? listDoneTests(attempts.filter(holds), fileHash) : [];
    return { ...file, attempts, state: decideState(attempts, fileHash, holds), doneTests };
  });
}

function listDoneTests(attempts: readonly Attempt[], fileHash: string): string[] {
  const start = attempts.findLastIndex(
    (each) => each.outcome === 'reopened' || each.outcome === 'passed' || each.fileHash !== fileHash,
  );
  return attempts.slice(start + 1).flatMap(({ passedTests = [] }) => passedTests);
}

function decideState(
  attempts: readonly Attempt[],
  fileHash: string,
  holds: (attempt: Attempt) => boolean,
): State {
  const last = attempts.at(-1);
  if (last?.outcome !== 'passed') return last?.outcome ?? 'not run';
  if (last.fileHash !== fileHash) return 'edited since it passed';
  if (!holds(last)) return 'passed on older source';
  const isFlaky = attempts.some(
    ({ outcome, codeHash }) => outcome === 'failed' && codeHash === last.codeHash,
  );
  return isFlaky ? 'passed only on a retry' : 'passed';
}

export function formatStatus(root: string, files: readonly FileStatus[]): string {
  const suites = Array.from(
    Map.groupBy(files, ({ suite }) => suite),
    ([{ name, about }, own]) => [`${name}: ${about}`, ...own.map(formatFile)].join('\n'),
  );
  const passes = files
    .flatMap(({ attempts }) => attempts.slice(-1))
    .filter(({ outcome }) => outcome === 'passed');
  const commits = Array.from(
    Map.groupBy(passes, ({ commit }) => commit),
    ([commit, { length }]) =>
      `${length} passed at ${commit} (${explainAge(listChangedSources(root, commit))})`,
  );
  const counts = Array.from(
    Map.groupBy(files, ({ state }) => state),
    ([state, { length }]) => `${length} ${state}`,
  );
  const subject = `${pluralize(files.length, 'file')} of version ${readVersion(root)}`;
  const totals = [...commits, `${subject}: ${counts.join(', ')}`];
  return [...suites, totals.join('\n')].join('\n\n');
}

function explainAge(changed: readonly string[] | undefined): string {
  if (changed === undefined) return 'not in this clone, so it counts only with identical files';
  return changed.length === 0
    ? 'still holds: nothing that live tests use has changed'
    : `no longer holds: ${shortenList(changed.join(', '), 2)} changed since`;
}

/** Earlier failures stay visible, because a commit between a failure and a pass need not be its fix. */
export function formatFile(file: FileStatus): string {
  const { path, state, attempts } = file;
  const last = attempts.at(-1);
  const sign = state === 'passed' ? '✓' : hasPassed(file) ? '!' : last?.problems ? '✗' : '·';
  const earlier = attempts
    .slice(0, -1)
    .filter(({ outcome }) => outcome === 'failed' || outcome === 'interrupted');
  return [
    `  ${sign} ${path}: ${state}${last === undefined ? '' : describeAttempt(last)}`,
    ...earlier.map((each) => `    earlier: ${each.outcome}${describeAttempt(each)}`),
  ].join('\n');
}

function describeAttempt({ commit, startedAt, tookMs, problems = [], passedTests = [] }: Attempt): string {
  const took = tookMs === undefined ? '' : `, ${formatLongDuration(tookMs)}`;
  const passed = passedTests.length === 0 ? '' : `, ${pluralize(passedTests.length, 'test')} passed`;
  return [` at ${commit} (${startedAt.slice(0, 10)}${took}${passed})`, ...problems].join('\n      ');
}
