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

/** @returns undefined if this clone does not have the commit, such as after a rebase */
export function countChangedFiles(root: string, commit: string): number | undefined {
  try {
    return listChangedFiles(root, commit).length;
  } catch {
    return undefined;
  }
}
