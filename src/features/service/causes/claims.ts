/**
 * The one place where a cause is checked against the model of progress. A search looks for one pattern, and
 * can overlook what else happened, so each cause declares what its words claim.
 */

import { pairs } from 'd3-array';
import { nsPerMs, overlap } from '../../../model/history/measures/time.ts';
import { isLeave } from '../measure/wire-history.ts';
import { findPast, getPartition, listCommits, listEndings } from '../progress/progress.ts';
import type { Finding, VisibleRemedy } from './cause.ts';
import type { CauseEvidence } from './evidence.ts';

const claims = {
  'an instance ended': (_, { progress }) => listEndings(progress).length > 0,
  'one process passed the record'({ source, offset, outputOffset = offset! }, { progress }) {
    if (source === undefined) return true;
    const partition = getPartition(progress, source);
    const commitNs = findPast(listCommits(partition), outputOffset)?.atNs ?? Infinity;
    const fetch = partition.fetched.findLast((each) => each.offset <= outputOffset && each.atNs <= commitNs);
    const sinceNs = (fetch ?? findPast(partition.written, outputOffset))?.atNs ?? 0;
    return progress.interruptions.every(({ toNs }) => toNs < sinceNs || toNs > commitNs);
  },
  'the record was fetched': ({ source, offset }, { progress }) =>
    findPast(getPartition(progress, source!).fetched, offset!) !== undefined,
  'offsets are committed outside of transactions': (_, evidence) =>
    !followsRemedy['use-transactions'](evidence),
  'the consumer was not closed': (_, evidence) => !followsRemedy['close-on-shutdown'](evidence),
} satisfies Record<string, (found: Finding, evidence: CauseEvidence) => boolean>;
export type Claim = keyof typeof claims;

export const agreesWithTimeline = (
  found: Finding,
  claimed: readonly Claim[],
  evidence: CauseEvidence,
): boolean => claimed.every((claim) => claims[claim](found, evidence));

/** Auto commit runs every 5 s by default. */
const ownCommitsWithinNs = 2_000 * nsPerMs;

/** The remedies of which a history can show that the service already follows them. */
export const followsRemedy: Record<VisibleRemedy, (evidence: CauseEvidence) => boolean> = {
  'use-transactions': ({ progress }) => progress.hasTransactionalCommits,
  'close-on-shutdown'({ interruptions, wire }) {
    const shutdowns = interruptions.filter(({ by }) => by === 'SIGTERM');
    const leaves = wire?.requests.filter(isLeave) ?? [];
    return shutdowns.length > 0 && shutdowns.every((each) => leaves.some((leave) => overlap(leave, each)));
  },
  'no-auto-commit'({ progress }) {
    const intervalsNs = progress.partitions.flatMap((each) =>
      pairs(listCommits(each), (a, b) => b.atNs - a.atNs),
    );
    return intervalsNs.filter((ns) => ns < ownCommitsWithinNs).length > intervalsNs.length / 2;
  },
};
