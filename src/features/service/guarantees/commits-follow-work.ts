/** While a commit stands still, each restart has more to repeat. */
import { formatCount, formatDuration } from '../../../base/text/words.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { findHighest, type PartitionProgress, type ServiceProgress } from '../progress/progress.ts';
import { broken, held, notChecked, type ServiceGuarantee, type Verdict } from './guarantee.ts';

/** A group whose commit has not reached the inputs that are judged. */
interface Lag {
  partition: PartitionProgress;
  group: string;
  /** -1 if it has none. */
  committed: number;
  uncommitted: number;
}

/** The partitions of the inputs, with the groups that still read them. */
const listJudged = ({ partitions, caughtUp }: ServiceProgress): PartitionProgress[] =>
  partitions
    .filter(({ source }) => source in (caughtUp?.offsets ?? {}))
    .map((each) => ({ ...each, readers: each.readers.filter(({ isAlive }) => isAlive) }));

const listGroups = (partitions: readonly PartitionProgress[], areCommitting: boolean): string[] => {
  const byGroup = Map.groupBy(
    partitions.flatMap(({ readers }) => readers),
    ({ group }) => group,
  );
  return [...byGroup].flatMap(([group, own]) =>
    own.some(({ committed }) => committed.length > 0) === areCommitting ? group : [],
  );
};

/** The largest first. */
function listLags(progress: ServiceProgress): Lag[] {
  const partitions = listJudged(progress);
  const committing = listGroups(partitions, true);
  const lags = partitions.flatMap((partition) =>
    partition.readers
      .filter(({ group }) => committing.includes(group))
      .map(({ group, committed: line }) => {
        const committed = findHighest(line.slice(-1));
        const uncommitted = progress.caughtUp!.offsets[partition.source]! - Math.max(0, committed);
        return { partition, group, committed, uncommitted };
      }),
  );
  // The last offset can be the marker of a transaction, or the commit can be one too low.
  return lags.filter(({ uncommitted }) => uncommitted > 1).sort((a, b) => b.uncommitted - a.uncommitted);
}

function judgeLags(lags: readonly Lag[], { caughtUp, untilNs }: ServiceProgress): Verdict {
  const { partition, group, committed } = lags[0]!;
  const waitedMs = (untilNs - caughtUp!.timeNs) / nsPerMs;
  if (waitedMs < caughtUp!.limitMs)
    return notChecked(`the group ${group} had not committed the last inputs when the run ended`);
  const reached = findHighest(partition.processed.length > 0 ? partition.processed : partition.fetched);
  const stand = committed < 0 ? 'has no offset' : `stayed at offset ${formatCount(committed)}`;
  const work = reached > committed ? `, while it went on to offset ${formatCount(reached)}` : '';
  return broken(
    lags.reduce((sum, { uncommitted }) => sum + uncommitted, 0),
    `did not commit its work on ${partition.source} for ${formatDuration(waitedMs)}: the group ${group} ${stand}${work}`,
    partition.source,
  );
}

/** The commit that followed the last input is still one below it. */
const isOneTooLow = ({ written, readers }: PartitionProgress): boolean =>
  readers.some(({ ownCommits }) => {
    const [input, commit] = [written.at(-1), ownCommits.at(-1)];
    return input && commit && commit.atNs > input.atNs && commit.offset === input.offset - 1;
  });

const oneTooLow =
  'each commit is one too low, so a restart repeats the last record of each partition. Commit the offset of the next record, which is that of the last one plus 1';

export const commitsFollowWork = {
  id: 'commits-follow-work',
  subject: 'whether the commits of your service follow its work',
  field: 'uncommitted',
  explainedBy: [],
  ownNumber: {
    label: 'records that the service left uncommitted',
    description: 'Records that a group of the service had still not committed long after it had caught up',
  },
  remedy: {
    action: 'Keep committing every partition',
    advice:
      'Otherwise each restart repeats more. A framework that commits in order stops at the first record that is never acknowledged, so check that every record is, also after an error or a rebalance, and try a newer version of the framework. If the service is meant to commit so rarely, raise --patience.',
  },
  needsTime: (progress) => listLags(progress).length > 0,
  judge({ state }, evidence) {
    if (evidence === undefined) return undefined;
    const { progress } = evidence;
    // It only produces.
    if (progress.hasRequests && progress.partitions.length === 0) return undefined;
    if (progress.caughtUp === undefined)
      return notChecked(
        state === 'caught-up' ? 'the run did not wait for them' : 'the service did not catch up',
      );
    const lags = listLags(progress);
    if (lags.length > 0) return judgeLags(lags, progress);
    const partitions = listJudged(progress);
    const [idle] = listGroups(partitions, false);
    if (idle !== undefined) return notChecked(`the group ${idle} committed no offset in this run`);
    if (listGroups(partitions, true).length === 0)
      return notChecked('kafka-chaos saw no commit for the topic of the inputs');
    const isTooLow = partitions.length > 1 && partitions.every(isOneTooLow);
    return {
      ...held('each input was committed'),
      ...(isTooLow && { warning: oneTooLow, source: partitions[0]!.source }),
    };
  },
} as const satisfies ServiceGuarantee;
