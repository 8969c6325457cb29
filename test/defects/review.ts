/** Compares Kafka's history with the catalogue and the dismissals. */

import { basename } from 'node:path';
import { formatCount, shortenList } from '../../src/base/text/words.ts';
import type { About, Defect } from '../../src/model/defects/defect.ts';
import { isAffected } from '../../src/model/defects/releases.ts';
import { type Change, createReleaseFinder, findMainCommit, groupCommits, listMainFiles } from './changes.ts';
import { type History, oldestLine } from './history.ts';
import type { Labels } from './labels.ts';
import { listNotes, type Note } from './notes.ts';

/** The changes of one ticket, or one change without a ticket. */
export interface Item {
  id: string;
  /** The first release of each line that has any of them. */
  releases: string[];
  changes: (Change & { releases: string[] })[];
}

export interface Review {
  /** What is neither in the catalogue nor dismissed. */
  open: { onReleaseBranches: Item[]; onlyOnTrunk: Item[]; notes: Note[] };
  problems: string[];
  about: About;
  /** Finds the changes that have an id, whether they are open or not. */
  findItem(id: string): Item;
}

const listCovered = ({ id, fixedBy = [], related = [] }: Defect): string[] => [id, ...fixedBy, ...related];

export function reviewHistory(history: History, { defects, dismissed, problems }: Labels): Review {
  const allChanges = groupCommits(history);
  const findReleases = createReleaseFinder(history, allChanges);
  const toItem = (id: string, changes: readonly Change[]): Item => ({
    id,
    releases: findReleases(changes),
    changes: changes.map((change) => ({ ...change, releases: findReleases([change]) })),
  });
  const isInMainSource = (change: Change): boolean => findMainCommit(change) !== undefined;
  const findChanges = (id: string): Change[] => {
    const changes = allChanges.filter(({ ids }) => ids.includes(id));
    // A test or a page of the docs can come before the fix of its ticket.
    return changes.some(isInMainSource) ? changes.filter(isInMainSource) : changes;
  };

  const covered = new Set(defects.flatMap(listCovered));
  const candidates = allChanges.filter(
    (change) =>
      isInMainSource(change) && !dismissed.has(change.ids[0]!) && !change.ids.some((id) => covered.has(id)),
  );
  const items = Array.from(
    Map.groupBy(candidates, ({ ids }) => ids[0]!),
    ([id, changes]) => toItem(id, changes),
  ).filter(({ changes }) => changes.some(({ releases }) => releases.join() !== `${oldestLine}.0`));
  const { onReleaseBranches = [], onlyOnTrunk = [] } = Object.groupBy(items, ({ changes }) =>
    changes.every(({ commits }) => commits.every(({ isOnTrunk }) => isOnTrunk))
      ? 'onlyOnTrunk'
      : 'onReleaseBranches',
  );
  const allNotes = listNotes(history.notePages);
  // Kafka thought its tickets worth a note, so it needs a second look even if they were dismissed.
  const notes = allNotes.filter(
    ({ id, tickets }) =>
      !dismissed.has(id) &&
      !covered.has(id) &&
      !(tickets.length > 0 && tickets.every((each) => covered.has(each))),
  );

  const knownIds = new Set([...allChanges.flatMap(({ ids }) => ids), ...allNotes.map(({ id }) => id)]);
  const findFixes = ({ id, fixedBy = [id] }: Defect): string[] => findReleases(fixedBy.flatMap(findChanges));
  return {
    open: { onReleaseBranches, onlyOnTrunk, notes },
    problems: [
      ...problems,
      ...defects.flatMap((defect) => checkReleases(defect, findFixes(defect), history)),
      ...[...dismissed].flatMap(([id, file]) => {
        if (covered.has(id)) return `${file}: ${id} is dismissed, but the catalogue has it`;
        return knownIds.has(id) ? [] : `${file}: no commit or upgrade note has the id ${id}`;
      }),
    ],
    about: {
      labels: 'model-labelled',
      date: history.commits[0]!.date,
      branches: history.branches,
      releases: history.releases,
      unclassified: items.length + notes.length,
    },
    findItem: (id) => toItem(id, findChanges(id)),
  };
}

function checkReleases(defect: Defect, ofTags: readonly string[], { releases, versions }: History): string[] {
  const { id, introduced, fixed } = defect;
  const unknown = introduced.find((version) => !versions.includes(version));
  if (fixed.join() !== ofTags.join())
    return [`${id}: fixed is ${JSON.stringify(fixed)}, but Kafka's history has ${JSON.stringify(ofTags)}`];
  if (unknown !== undefined) return [`${id}: introduced has ${unknown}, which is no release of Kafka`];
  if (releases.some((release) => isAffected(defect, release))) return [];
  return [`${id} affects no release; correct it, or dismiss it as unreleased`];
}

const formatReleases = (releases: readonly string[]): string => releases.join(' ') || 'in no release';

export function formatItem({ id, releases, changes }: Item): string {
  const lines = changes.flatMap((change) => {
    const commit = findMainCommit(change) ?? change.commits[0]!;
    const { hash, subject } = commit;
    const files = listMainFiles(commit).map((file) => basename(file));
    const own = changes.length > 1 ? ` [${formatReleases(change.releases)}]` : '';
    return [`  ${hash.slice(0, 10)} ${subject}${own}`, `    ${shortenList(files.join(', '))}`];
  });
  return [`${id} [${formatReleases(releases)}]`, ...lines].join('\n');
}

export const formatNote = ({ id, releases, text }: Note): string =>
  `${id} [${formatReleases(releases)}]\n  ${text}`;

export function formatReview({ open, problems }: Review, { defects, dismissed }: Labels): string {
  const sections = Object.entries({
    'Open on release branches': open.onReleaseBranches.map(formatItem),
    'Open only on trunk': open.onlyOnTrunk.map(formatItem),
    'Open upgrade notes': open.notes.map(formatNote),
    Problems: problems,
  });
  return [
    ...sections.flatMap(([title, lines]) => (lines.length > 0 ? [`# ${title}`, ...lines, ''] : [])),
    `In the catalogue: ${formatCount(defects.length)}`,
    `Dismissed: ${formatCount(dismissed.size)}`,
    ...sections.map(([title, lines]) => `${title}: ${formatCount(lines.length)}`),
  ].join('\n');
}
