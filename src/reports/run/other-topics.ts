/** What happened to the user's own topics and consumer groups, as text. */

import { labelRows, type Row } from '../../base/document/blocks.ts';
import { formatCount, formatDuration, pluralize, shortenList } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { exactResolutionMs, getOutageMs } from '../../judge/numbers/fragile-topics.ts';

type OtherTopics = NonNullable<Run['otherTopics']>;

export function describeOtherTopics({ otherTopics, change }: Pick<Run, 'otherTopics' | 'change'>): Row[] {
  if (otherTopics === null) return [];
  if (change === null || change.resolutionMs === null) {
    const texts = [...describePartitions(otherTopics), ...describeLags(otherTopics.groups)];
    return [
      [
        'Other topics',
        texts.join('; ') || `${pluralize(otherTopics.partitions, 'partition')} stayed in sync`,
      ],
    ];
  }
  const { resolutionMs, brokenBefore, findings } = change;
  const reported = new Set(findings.flatMap(({ partitions = [] }) => partitions));
  const broken = shortenList(brokenBefore.filter((each) => !reported.has(each)).join(', '), 3);
  const hasFinding = (group: string) =>
    findings.some((each) => each.group === group && each.state !== 'not-checked');
  // The lag of an idle group only grows, which is no news.
  const lags = describeLags(
    otherTopics.groups.filter(
      ({ group, lastLag = 0, longestLag }) => lastLag < longestLag || hasFinding(group),
    ),
  );
  const partitions = pluralize(otherTopics.partitions, 'partition');
  const haveStopped = findings.some(
    ({ statement, state }) => statement === 'writes-resume' && state === 'broken',
  );
  const topics = [
    describeOutages(otherTopics) ??
      (haveStopped
        ? 'writes stopped, although no partition was seen to be unavailable'
        : `no outage seen on ${partitions}`),
    ...(change.blindSpots ? ['uncertain, because kafka-chaos could not always reach the leaders'] : []),
    ...(broken === '' ? [] : [`${broken} already rejected writes before the change`]),
    ...(resolutionMs > exactResolutionMs
      ? [`polled every ${formatDuration(resolutionMs)}, so shorter periods without a leader can be missed`]
      : []),
  ];
  return [...labelRows('Your topics', topics), ...labelRows('Your groups', lags)];
}

const mostTopics = 4;
/** Shorter waits are within the time that polling takes. */
const shortestWaitMs = 500;

/** "writes unavailable for orders (21.0 s), payments (9.2 s)". */
function describeOutages({ affected }: OtherTopics): string | undefined {
  const noticeable = affected.filter(
    (each) => each.offlineMs + each.refusedMs > 0 || getOutageMs(each) >= shortestWaitMs,
  );
  if (noticeable.length === 0) return undefined;
  const shown = noticeable
    .slice(0, mostTopics)
    .map((each) => `${each.topic} (${formatDuration(getOutageMs(each))})`);
  const rest = noticeable.slice(mostTopics);
  const more =
    rest.length === 0 ? [] : [`and ${rest.length} more (up to ${formatDuration(getOutageMs(rest[0]!))})`];
  return `writes unavailable for ${[...shown, ...more].join(', ')}`;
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
function describeLags(groups: OtherTopics['groups']): string[] {
  return groups
    .filter(({ lagBefore, longestLag }) => longestLag > lagBefore)
    .toSorted((a, b) => b.longestLag - b.lagBefore - (a.longestLag - a.lagBefore))
    .slice(0, 2)
    .map(({ group, longestLag, lastLag }) => {
      const atEnd = lastLag === undefined ? '' : ` (${formatCount(lastLag)} at the end)`;
      return `group ${group} lagged by up to ${pluralize(longestLag, 'record')}${atEnd}`;
    });
}
