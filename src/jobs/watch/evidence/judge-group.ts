import { sum } from 'd3-array';
import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import { getTopic } from '../../../model/cluster/partitions.ts';
import { listNames } from '../names.ts';
import type { Finding } from './finding.ts';
import type { Restrictions } from './restrictions.ts';
import { type Backlog, fewOffsets, type Position, type TrackedGroup } from './tracked-group.ts';

type Judgement = Omit<Finding, 'statement'>;

const describeLag = (group: TrackedGroup, positions: readonly Position[]): string => {
  const lag = sum(positions, (each) => group.countUnread(each));
  return `with ${pluralize(lag, 'record')} waiting`;
};

const listPartitions = (positions: readonly Position[]): string =>
  listNames(positions.map(({ partition }) => partition).sort());

export function judgeLostMembers(group: TrackedGroup): Judgement {
  const text = `group ${group.name} lost all of its members`;
  const inUse = group.listInUse();
  const behind = (inUse.length > 0 ? inUse : group.listPositions()).filter(
    (each) => group.countUnread(each) > 0,
  );
  // A job that has finished looks the same as a dead consumer of a quiet topic.
  if (behind.length === 0) return { state: 'noted', text };
  // A group that was far behind on all partitions may have been stuck before the change.
  return { state: inUse.length > 0 ? 'broken' : 'unknown', text: `${text}, ${describeLag(group, behind)}` };
}

/** Without members, rarer commits can be those of MirrorMaker, which pause at any time. */
const regularWithinNs = 20e9;

/** The watch does not wait for a group that may have been idle or stuck before the change. */
function judgeUnawaited(group: TrackedGroup, { ends }: Backlog, sinceNs: number): Judgement | undefined {
  const positions = group.listPositions();
  if (positions.some(({ committedAfterNs }) => committedAfterNs >= sinceNs)) return undefined;
  const behind = positions.filter((each) => group.countUnread(each, ends) > 0);
  const unchecked = { state: 'not-checked', text: `whether group ${group.name} still reads` } as const;
  if (group.hadMembers && behind.length > 0 && group.listInUse().length === 0)
    return { ...unchecked, reason: 'it was far behind before the change, and has not committed since' };
  if (!group.hadMembers && behind.some(({ wasCurrent }) => wasCurrent))
    return { ...unchecked, reason: 'it had no members before the change, and has not committed since' };
  return undefined;
}

export function judgeCommits(
  group: TrackedGroup,
  backlog: Backlog,
  { sinceNs, nowNs }: { sinceNs: number; nowNs: number },
): Judgement | undefined {
  const isOverdue = ({ committedAfterNs, intervalNs }: Position) =>
    nowNs - Math.max(sinceNs, committedAfterNs) > 3 * intervalNs;
  const stuck = group
    .findStuck(sinceNs, backlog)
    .filter((each) => each.committedAfterNs < sinceNs || isOverdue(each));
  if (stuck.length === 0) return judgeUnawaited(group, backlog, sinceNs);
  const subject = `group ${group.name}`;
  const judge = (isCertain: boolean, text: string): Judgement => {
    const hint = 'if such long pauses between commits are normal for this group, pass its name to --allow';
    return isCertain ? { state: 'broken', text } : { state: 'unknown', text: `${text}; ${hint}` };
  };

  const leaveUnchecked = (reason: string): Judgement => ({
    state: 'not-checked',
    text: `whether ${subject} still reads ${listPartitions(stuck)}`,
    reason,
  });
  const readsOthers = group
    .listInUse()
    .some((each) => !stuck.includes(each) && each.committedAfterNs >= sinceNs);
  const commitsRarely = ({ committedAfterNs, intervalNs, longestPauseNs }: Position) =>
    nowNs - committedAfterNs < 1.5 * longestPauseNs || (!group.hadMembers && intervalNs >= regularWithinNs);
  const tooRare = 'it commits too rarely to tell in the time that the watch has waited';
  if (stuck.every(commitsRarely)) return leaveUnchecked(tooRare);

  const blocked = stuck.filter(
    ({ partition, offset }) =>
      Math.abs((backlog.openTransactions.get(partition) ?? Infinity) - offset) <= fewOffsets,
  );
  if (blocked.length > 0) {
    const places = blocked.map(
      ({ partition }) => `${partition} at offset ${formatCount(backlog.openTransactions.get(partition)!)}`,
    );
    const text = `${subject} is blocked by an open transaction in ${listNames(places)}, ${describeLag(group, blocked)}`;
    // Behind the long transactions of a Flink job, a group waits most of the time.
    return judge(
      blocked.some((each) => each.wasCommitting && isOverdue(each)),
      text,
    );
  }
  if (stuck.every((each) => group.countUnread(each) <= fewOffsets))
    return leaveUnchecked('the few offsets that it has not committed may be transaction markers');
  // A sink can flush each partition at another time.
  if (readsOthers && stuck.every((each) => each.intervalNs === Infinity && !each.wasCommitting))
    return leaveUnchecked(tooRare);
  const where = readsOthers ? ` for ${listPartitions(stuck)}` : '';
  const lastNs = Math.max(sinceNs, ...stuck.map(({ committedAfterNs }) => committedAfterNs));
  const silence = formatDuration((nowNs - lastNs) / 1e6);
  const when = lastNs > sinceNs ? `in the last ${silence}` : `in the ${silence} since the change`;
  const text = `${subject} has not committed${where} ${when}, ${describeLag(group, stuck)}`;
  // A consumer with a large backlog can stay with one partition for long.
  return judge(
    stuck.some((each) => isOverdue(each) && (each.wasCurrent || !readsOthers)),
    text,
  );
}

/** A consumer still works through the records that it has fetched, and commits them. */
const lastCommitWithinNs = 20e9;

/** Names the ACL or the quota at which a group stopped, if there is one. */
export function blameRestriction(
  judgement: Judgement,
  group: TrackedGroup,
  restrictions: Restrictions,
): Judgement {
  if (judgement.state !== 'broken' && judgement.state !== 'unknown') return judgement;
  const causes = group.listInUse().flatMap(({ partition, committedAfterNs, intervalNs }) =>
    restrictions
      .listFor({ topic: getTopic(partition), group: group.name })
      .filter(({ afterNs }) => afterNs - committedAfterNs <= 3 * intervalNs)
      .filter(({ seenNs }) => committedAfterNs - seenNs <= lastCommitWithinNs),
  );
  const cause = causes.find(({ isTargeted }) => isTargeted) ?? causes[0];
  return cause === undefined
    ? judgement
    : { ...judgement, text: `${judgement.text} (likely cause: ${cause.text})` };
}
