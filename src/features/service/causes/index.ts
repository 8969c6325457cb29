/**
 * Why a service lost records, duplicated them, or stalled. A cause is named only if evidence shows it.
 * To add one, declare it in the file of its relatives, or in a new file that the list below includes.
 */

import { z } from 'zod';
import { buildProgress } from '../progress/progress.ts';
import { backlogCauses } from './backlog.ts';
import { type CauseDeclaration, finding, visibleRemedies } from './cause.ts';
import { agreesWithTimeline, type Claim, followsRemedy } from './claims.ts';
import { dropoutCauses } from './dropouts.ts';
import { duplicateCauses } from './duplicates.ts';
import { endedInstanceCauses } from './ended-instance.ts';
import { dropGuesses, type RecordedEvidence } from './evidence.ts';
import { failoverCauses } from './failover.ts';
import { handlerCauses } from './handler.ts';
import { lossCauses } from './losses.ts';
import { rebalanceCauses } from './rebalances.ts';
import { rewindCauses } from './rewind.ts';
import { slowRequestCauses } from './slow-requests.ts';
import { stuckCauses } from './stuck.ts';

/** The most harmful first. */
const list = {
  ...handlerCauses,
  ...lossCauses,
  ...rewindCauses,
  ...rebalanceCauses,
  ...duplicateCauses,
  ...backlogCauses,
  ...dropoutCauses,
  ...stuckCauses,
  ...failoverCauses,
  ...endedInstanceCauses,
  ...slowRequestCauses,
};
export type CauseKind = keyof typeof list;

/** This type rejects a misspelt id in `yieldsTo` or `claims`. */
export const declarations: Record<CauseKind, CauseDeclaration<CauseKind, Claim>> = list;
const causeKinds = Object.keys(list) as CauseKind[];

export const cause = z.object({
  kind: z.enum(causeKinds).describe('What the evidence shows'),
  ...finding.shape,
});
export type Cause = z.output<typeof cause>;

/** @returns at most one cause of each kind, the most harmful first */
export function findCauses(recorded: RecordedEvidence): Cause[] {
  const certain = dropGuesses(recorded);
  const evidence = { ...certain, progress: buildProgress(certain) };
  const followed = visibleRemedies.filter((remedy) => followsRemedy[remedy](evidence));
  const causes: Cause[] = [];
  let unexplained = evidence;
  for (const kind of causeKinds) {
    const { find, word, claims = [], isAboutCommits, accountsFor } = declarations[kind];
    const found = find(unexplained);
    if (found === undefined || !agreesWithTimeline(found, claims, evidence)) continue;
    const asked = [...(word(found, '').remedies ?? []), isAboutCommits && 'use-transactions'];
    const done = followed.filter((remedy) => asked.includes(remedy));
    causes.push({ ...found, kind, ...(done.length > 0 && { done }) });
    if (accountsFor === 'everything') break;
    if (accountsFor === 'all-losses') unexplained = { ...evidence, lost: [] };
  }
  const isFound = (kind: CauseKind): boolean => causes.some((each) => each.kind === kind);
  return causes.filter(({ kind }) => !declarations[kind].yieldsTo?.some(isFound));
}

export const isAboutWaiting = ({ kind }: Cause): boolean =>
  ['endless-wait', 'timeout', 'wait'].includes(declarations[kind].explains);
export const isTimeoutWait = ({ kind }: Cause): boolean => declarations[kind].explains === 'timeout';
export const isEndlessWait = ({ kind }: Cause): boolean => declarations[kind].explains === 'endless-wait';
