import { formatDuration, shortenList } from '../../base/text/words.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import { formatMeasure } from '../../judge/numbers/format-measure.ts';

/** What the team accepts, and why: "outages of page-views (they only feed statistics)". */
export function describeAcceptance({
  topics,
  maxOutageMs,
  limits,
  why,
}: Objectives['accepted'][number]): string {
  const accepted = [
    ...(topics.length === 0 ? [] : [`outages of ${shortenList(topics.join(', '))}`]),
    ...(maxOutageMs === undefined ? [] : [`outages of up to ${formatDuration(maxOutageMs)}`]),
    ...Object.entries(limits).map(([measure, limit]) => `${measure} up to ${formatMeasure(measure, limit)}`),
  ];
  return `${accepted.join(', ')} (${why})`;
}
