import { sum } from 'd3-array';
import { formatCount, formatDuration } from '../../../base/text/words.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { hasFrozenCommits, type Lag, listJudged, listLags } from '../progress/commit-lags.ts';
import {
  findHighest,
  listCommittingGroups,
  type PartitionProgress,
  type ServiceProgress,
} from '../progress/progress.ts';
import { broken, held, notChecked, type ServiceGuarantee, type Verdict } from './guarantee.ts';

function judgeLags(lags: readonly Lag[], progress: ServiceProgress): Verdict {
  const { partition, group, committed } = lags[0]!;
  const waitedMs = (progress.untilNs - progress.caughtUp!.timeNs) / nsPerMs;
  if (!hasFrozenCommits(progress))
    return notChecked(`the group ${group} had not committed the last inputs when the run ended`);
  const reached = findHighest(partition.processed.length > 0 ? partition.processed : partition.fetched);
  const stand = committed < 0 ? 'has no offset' : `stayed at offset ${formatCount(committed)}`;
  const work = reached > committed ? `, while it went on to offset ${formatCount(reached)}` : '';
  return broken(
    sum(lags, ({ uncommitted }) => uncommitted),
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

/** While a committed offset does not advance, each restart has more to repeat. */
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
    const readers = partitions.flatMap(({ readers }) => readers);
    const committing = listCommittingGroups(readers);
    const idle = readers.find(({ group }) => !committing.includes(group));
    if (idle !== undefined) return notChecked(`the group ${idle.group} committed no offset in this run`);
    if (readers.length === 0) return notChecked('kafka-chaos saw no commit for the topic of the inputs');
    const isTooLow = partitions.length > 1 && partitions.every(isOneTooLow);
    return {
      ...held('each input was committed'),
      ...(isTooLow && { warning: oneTooLow, source: partitions[0]!.source }),
    };
  },
} as const satisfies ServiceGuarantee;
