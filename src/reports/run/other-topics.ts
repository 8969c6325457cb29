import { formatCount, formatDuration, pluralize } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { hasLostQuorum } from '../../judge/numbers/until-healed.ts';

type OtherTopics = NonNullable<Run['otherTopics']>;

export function describeOtherTopics(run: Run): string | undefined {
  const { otherTopics } = run;
  if (otherTopics === null) return undefined;
  const texts = [
    ...(hasLostQuorum(run)
      ? ['outages unknown, because the metadata does not change without a quorum']
      : describePartitions(otherTopics)),
    ...describeLags(otherTopics.groups),
  ];
  return texts.join('; ') || `${pluralize(otherTopics.partitions, 'partition')} stayed in sync`;
}

/**
 * "up to 5 of 12 partitions without a leader, for 8.9 s in total": the largest number at a time, and the time
 * in which there were any.
 */
function describePartitions({ partitions, offline, underMinIsr, underReplicated }: OtherTopics): string[] {
  const troubles = [
    [offline, 'without a leader'],
    [underMinIsr, 'under min.insync.replicas'],
    [underReplicated, 'with a replica out of sync'],
  ] as const;
  const isSame = (one: typeof offline, other: typeof offline | undefined) =>
    one.partitions === other?.partitions && one.forMs === other.forMs;
  return (
    troubles
      // A partition without a leader has the lesser troubles, too.
      .filter(([trouble], i) => trouble.partitions > 0 && !isSame(trouble, troubles[i - 1]?.[0]))
      .map(
        ([trouble, what]) =>
          `up to ${formatCount(trouble.partitions)} of ${formatCount(partitions)} partitions ${what}, for ${formatDuration(trouble.forMs)} in total`,
      )
  );
}

/** "group billing lagged by up to 120 records (4 at the end)": the two groups that fell furthest behind. */
export function describeLags(groups: OtherTopics['groups']): string[] {
  return groups
    .filter(({ lagBefore, longestLag }) => longestLag > lagBefore)
    .toSorted((a, b) => b.longestLag - b.lagBefore - (a.longestLag - a.lagBefore))
    .slice(0, 2)
    .map(({ group, longestLag, lastLag }) => {
      const atEnd = lastLag === undefined ? '' : ` (${formatCount(lastLag)} at the end)`;
      return `group ${group} lagged by up to ${pluralize(longestLag, 'record')}${atEnd}`;
    });
}
