/** Reads the branches, releases and commits of a clone of Kafka's repository, from 3.3 on. */

import { spawnSync } from 'node:child_process';
import { UsageError } from '../../src/base/errors.ts';
import { lastLines } from '../../src/base/run-command.ts';
import { compareVersions, getRelease } from '../../src/model/cluster/mode.ts';

export const oldestLine = '3.3';
const notesPath = 'docs/getting-started/upgrade.md';

export interface Commit {
  hash: string;
  date: string;
  subject: string;
  files: string[];
  isOnTrunk: boolean;
  /** The versions that have this very commit, and not only a cherry-pick of it. */
  versions: Set<string>;
}

export interface History {
  /** The last commit of each branch. */
  branches: Record<string, string>;
  /** Oldest first. */
  releases: string[];
  /** The releases, and the next release of each branch. Oldest first. */
  versions: string[];
  /** Newest first. */
  commits: Commit[];
  /** The page with the upgrade notes, of each branch that has it in Markdown. */
  notePages: string[];
}

/** @throws UsageError if the folder is not a complete clone of Kafka's repository */
export function readHistory(clone: string): History {
  const tryGit = (...args: string[]) =>
    spawnSync('git', ['-C', clone, ...args], { encoding: 'utf8', maxBuffer: Infinity });
  const git = (...args: string[]): string => {
    const { status, stdout, stderr, error } = tryGit(...args);
    if (status === 0) return stdout.trim();
    throw new UsageError(`git ${args[0]} failed in ${clone}: ${error?.message ?? lastLines(stderr)}`);
  };

  // Of an annotated tag, the second hash is the commit.
  const format = '--format=%(refname) %(objectname) %(*objectname)';
  const refs = git('for-each-ref', format, 'refs/heads', 'refs/remotes/origin', 'refs/tags').split('\n');
  // The branches of origin come later, and replace the local ones, which `git fetch` does not update.
  const branches = selectRefs(refs, /^refs\/(?:heads|remotes\/origin)\/(\d+\.\d+|trunk)$/);
  const tags = selectRefs(refs, /^refs\/tags\/(\d+\.\d+\.\d+)$/);
  const { trunk, [oldestLine]: oldest } = branches;
  if (trunk === undefined || oldest === undefined || tags[`${oldestLine}.0`] === undefined)
    throw new UsageError(`${clone} lacks branches or tags of Kafka; clone its whole repository`);

  const releases = Object.keys(tags);
  const nameNextRelease = (branch: string): string => {
    if (branch === 'trunk') return /^version=([\d.]+)/m.exec(git('show', `${trunk}:gradle.properties`))![1]!;
    const last = releases.findLast((release) => getRelease(release) === branch);
    return `${branch}.${last === undefined ? 0 : Number(last.split('.')[2]) + 1}`;
  };
  const heads = { ...tags };
  for (const [branch, hash] of Object.entries(branches)) heads[nameNextRelease(branch)] = hash;

  const range = [...Object.values(heads), `^${git('merge-base', oldest, trunk)}`];
  const log = git('log', '--date-order', '--no-renames', '--name-only', logFormat, ...range, '--');
  // If Kafka moves the page, that must not look like a release without notes.
  git('cat-file', '-e', `${trunk}:${notesPath}`);
  return {
    branches,
    releases,
    versions: Object.keys(heads).sort(compareVersions),
    commits: parseLog(log, heads, nameNextRelease('trunk')),
    notePages: Object.values(branches).flatMap((hash) => tryGit('show', `${hash}:${notesPath}`).stdout || []),
  };
}

/** @returns the commit of each name that the pattern captures, oldest first */
function selectRefs(refs: readonly string[], pattern: RegExp): Record<string, string> {
  const selected = refs.flatMap((line): [string, string][] => {
    const [ref = '', object = '', commit] = line.split(' ');
    const name = pattern.exec(ref)?.[1];
    return name !== undefined && compareVersions(name, oldestLine) >= 0 ? [[name, commit || object]] : [];
  });
  return Object.fromEntries(selected.sort(([first], [second]) => compareVersions(first, second)));
}

const logFormat = '--format=%x00%H %P%n%cs%n%s';

/** @param heads the last commit of each version */
function parseLog(log: string, heads: Readonly<Record<string, string>>, ofTrunk: string): Commit[] {
  const versionsOf = new Map<string, Set<string>>();
  const getVersions = (hash: string): Set<string> => versionsOf.getOrInsertComputed(hash, () => new Set());
  for (const [version, hash] of Object.entries(heads)) getVersions(hash).add(version);
  // The log has each commit before its parents, so one pass hands the versions down.
  return log
    .split('\0')
    .slice(1)
    .map((text) => {
      const [hashes = '', date = '', subject = '', ...files] = text.split('\n');
      const [hash = '', ...parents] = hashes.split(' ');
      const versions = getVersions(hash);
      for (const parent of parents) versionsOf.set(parent, versions.union(getVersions(parent)));
      const isOnTrunk = versions.has(ofTrunk);
      return { hash, date, subject: subject.trim(), files: files.filter(Boolean), isOnTrunk, versions };
    });
}
