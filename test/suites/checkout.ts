/** What git knows about the code under test. The journal is no part of that code. */
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Attempt, journalPath } from './journal.ts';

const git = (cwd: string, ...args: string[]): string[] =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity })
    .split('\n')
    .filter((line) => line !== '');

const exceptJournal = ['--', '.', `:!${journalPath}`];
const hashText = (text: string): string => hash('sha256', text).slice(0, 12);

export const hashFile = (root: string, path: string): string =>
  hashText(readFileSync(join(root, path), 'utf8'));

export const readVersion = (root: string): string =>
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

export const identifyCode = (root: string): Pick<Attempt, 'version' | 'commit' | 'codeHash'> => ({
  version: readVersion(root),
  commit: git(root, 'rev-parse', 'HEAD')[0]!.slice(0, 10),
  codeHash: hashText(git(root, 'ls-files', '--stage', ...exceptJournal).join('\n')),
});

/** Of the untracked files, only sources count, because tests may leave other files behind. */
export const listChangedFiles = (root: string, commit: string): string[] => [
  ...git(root, 'diff', '--name-only', commit, ...exceptJournal),
  ...git(root, 'ls-files', '--others', '--exclude-standard', '--', '*.ts', '*.go'),
];

/** What no live test executes or reads. Some of them follow the examples and the guides. */
const beyondLiveTests =
  /^(results|\.ci|\.github)\/|^(?!docs\/).*\.md$|^docs\/(findings|reference)\b|^test\/.*\.test\.ts$/;

/**
 * The files that have changed since a commit, and can change the result of a live test.
 * Each test file has a hash of its own.
 * @returns undefined if this clone does not have the commit, such as after a rebase
 */
export function listChangedSources(root: string, commit: string): string[] | undefined {
  try {
    return listChangedFiles(root, commit).filter((path) => !beyondLiveTests.test(path));
  } catch {
    return undefined;
  }
}
