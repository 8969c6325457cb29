import { labelRows, type Row } from '../../../base/document/blocks.ts';
import { formatDuration, pluralize, shortenList } from '../../../base/text/words.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { exactResolutionMs, getOutageMs } from '../../../judge/numbers/fragile-topics.ts';
import { describeLags } from '../../../reports/run/other-topics.ts';

/** What happened to the user's own topics and consumer groups during a change. */
export function describeYourTopics({ otherTopics, change }: Pick<Run, 'otherTopics' | 'change'>): Row[] {
  const { resolutionMs, brokenBefore, findings, blindSpots } = change!;
  // Earlier versions observed them as in an experiment.
  if (otherTopics === null || resolutionMs === null) return [];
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
    ...(blindSpots ? ['uncertain, because kafka-chaos could not always reach the leaders'] : []),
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
function describeOutages({ affected }: NonNullable<Run['otherTopics']>): string | undefined {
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
