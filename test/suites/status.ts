/** Which live test files have passed, according to the journal. */
import { formatLongDuration, pluralize } from '../../src/base/text/words.ts';
import { countChangedFiles, hashFile, readVersion } from './checkout.ts';
import { type Attempt, readAttempts } from './journal.ts';
import type { LiveFile } from './suites.ts';

type State = Attempt['outcome'] | 'not run' | 'edited since it passed' | 'passed only on a retry';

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
  return files.map((file) => {
    const attempts = recent.filter(({ path }) => path === file.path);
    const fileHash = hashFile(root, file.path);
    const doneTests = file.isResumable ? listDoneTests(attempts, fileHash) : [];
    return { ...file, attempts, state: decideState(attempts, fileHash), doneTests };
  });
}

function listDoneTests(attempts: readonly Attempt[], fileHash: string): string[] {
  const start = attempts.findLastIndex(
    (each) => each.outcome === 'reopened' || each.outcome === 'passed' || each.fileHash !== fileHash,
  );
  return attempts.slice(start + 1).flatMap(({ passedTests = [] }) => passedTests);
}

function decideState(attempts: readonly Attempt[], fileHash: string): State {
  const last = attempts.at(-1);
  if (last?.outcome !== 'passed') return last?.outcome ?? 'not run';
  if (last.fileHash !== fileHash) return 'edited since it passed';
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
  const byCommit = Map.groupBy(files.filter(hasPassed), ({ attempts }) => attempts.at(-1)!.commit);
  const commits = Array.from(byCommit, ([commit, { length }]) => {
    const changed = countChangedFiles(root, commit);
    const since = changed === undefined ? 'not in this clone' : `${pluralize(changed, 'file')} changed since`;
    return `${length} passed at ${commit} (${since})`;
  });
  const counts = Array.from(
    Map.groupBy(files, ({ state }) => state),
    ([state, { length }]) => `${length} ${state}`,
  );
  const subject = `${pluralize(files.length, 'file')} of version ${readVersion(root)}`;
  const totals = [...commits, `${subject}: ${counts.join(', ')}`];
  return [...suites, totals.join('\n')].join('\n\n');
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
