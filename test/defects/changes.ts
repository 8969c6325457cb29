/** Groups Kafka's commits with their cherry-picks, and finds the releases that have them. */

import { getRelease } from '../../src/model/cluster/mode.ts';
import type { Commit, History } from './history.ts';

/** A commit and its cherry-picks. */
export interface Change {
  /** Its tickets, and then its pull requests. The first one is its name. */
  ids: string[];
  /** The ids of the changes that it reverts. */
  reverts: string[];
  /** The first one is that of trunk, or else the oldest. */
  commits: Commit[];
}

/** Modules that are not listed here count, so that a new one is not overlooked. */
const otherModule =
  /^(streams|tools|shell|trogdor|examples|generator|jmh-benchmarks|test-common|api-checker|log4j-appender|connect(?!\/mirror))\//;

/** The files in the main source of brokers, controllers, Java clients and MirrorMaker. */
export const listMainFiles = ({ files }: Commit): string[] =>
  files.filter((file) => file.includes('/src/main/') && !otherModule.test(file));

/** Trunk gets only the test of a fix if it has lost the defect in another way. */
export const findMainCommit = ({ commits }: Change): Commit | undefined =>
  commits.find((commit) => listMainFiles(commit).length > 0);

const pullRequestsAtEnd = /(\s*\(#\d+\))*$/;
/** What a cherry-pick adds to a subject, such as "(#22736)" and "[4.2]", and all punctuation. */
const marksOfCherryPick = /cherry.?pick|\(#\d+\)|[([]\d+\.\d+[)\]]|\W/g;
const isTicket = (id: string): boolean => id.startsWith('KAFKA-');

const findIds = (text: string): string[] => [
  ...Array.from(text.matchAll(/\bKAFKA[- ]?(\d{3,})/gi), ([, number]) => `KAFKA-${number}`),
  ...Array.from(text.matchAll(/\(#(\d+)\)/g), ([, number]) => `PR-${number}`),
];

/** In `KAFKA-2: Revert "KAFKA-1: … (#10)" (#20)`, the ids between "Revert" and the end are reverted. */
function parseSubject(subject: string): Pick<Change, 'ids' | 'reverts'> {
  const [start = '', ...rest] = subject.replace(pullRequestsAtEnd, '').split(/\brevert\b/i);
  // The revert of a revert applies the change again.
  if (rest.length % 2 === 0) return { ids: findIds(subject), reverts: [] };
  return { ids: findIds(start + pullRequestsAtEnd.exec(subject)![0]), reverts: findIds(rest.join()) };
}

const sharesFile = ({ commits }: Change, { files }: Commit): boolean =>
  commits[0]!.files.some((file) => files.includes(file));

/** @returns the changes of trunk, and then those of other branches, each oldest first */
export function groupCommits({ commits }: History): Change[] {
  const changes: Change[] = [];
  const byPullRequest = new Map<string | undefined, Change>();
  const bySubject = new Map<string, Change>();
  const trunkFirst = commits.toReversed().sort((first, second) => +second.isOnTrunk - +first.isOnTrunk);
  for (const commit of trunkFirst) {
    const { ids, reverts } = parseSubject(commit.subject);
    const pullRequest = ids.find((id) => !isTicket(id));
    const subject = commit.subject.toLowerCase().replaceAll(marksOfCherryPick, '');
    const namesake = bySubject.get(subject);
    // Unrelated commits share subjects such as "MINOR: Fix a typo".
    const isCopy = namesake !== undefined && (ids.some(isTicket) || sharesFile(namesake, commit));
    const original = commit.isOnTrunk
      ? undefined
      : (byPullRequest.get(pullRequest) ?? (isCopy ? namesake : undefined));
    if (original !== undefined) {
      original.commits.push(commit);
      original.ids = [...new Set([...original.ids, ...ids])];
      continue;
    }
    const ofCommit = pullRequest === undefined ? [`COMMIT-${commit.hash.slice(0, 10)}`] : [];
    const change = { ids: [...ids, ...ofCommit], reverts, commits: [commit] };
    changes.push(change);
    bySubject.set(subject, change);
    if (pullRequest !== undefined) byPullRequest.set(pullRequest, change);
  }
  return changes;
}

/**
 * @returns a function that finds the first release of each line with any of the given changes, in the form of
 *   the field `fixed`. A release in which they are reverted does not count.
 */
export function createReleaseFinder(
  { commits, versions }: History,
  allChanges: readonly Change[],
): (changes: readonly Change[]) => string[] {
  const age = new Map(commits.map((commit, index) => [commit, index]));
  const allReverts = allChanges.filter(({ reverts }) => reverts.length > 0);
  const lines = [...Map.groupBy(versions, getRelease).values()];

  const listVersions = (change: Change): string[] => {
    // A ticket can have several changes, so the pull request decides if the revert names one.
    const reverts = allReverts.filter(({ reverts }) =>
      reverts.some((id) => change.ids.includes(id) && (!isTicket(id) || reverts.every(isTicket))),
    );
    const newestFirst = [change, ...reverts]
      .flatMap((each) => each.commits)
      .sort((first, second) => age.get(first)! - age.get(second)!);
    return versions.filter((version) => {
      const latest = newestFirst.find((commit) => commit.versions.has(version));
      return latest !== undefined && change.commits.includes(latest);
    });
  };

  return (changes) => {
    const having = new Set(changes.flatMap(listVersions));
    const firsts = lines.map((line) => line[line.findLastIndex((version) => !having.has(version)) + 1]);
    // The lines that have it from their start need only the first of them.
    const lastNeeded = firsts.findLastIndex((first) => !first?.endsWith('.0')) + 1;
    return firsts.slice(0, lastNeeded + 1).filter((first) => first !== undefined);
  };
}
