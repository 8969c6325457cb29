/** Whether a quota throttled the probe. That is no outage, but the probe does not measure while it waits. */

import type { Statement } from '../../features/statement.ts';
import { formatDuration } from '../../text/words.ts';
import type { MeasuredRun } from '../measures.ts';

/** Kafka does not say which quota a client has exceeded. */
const probes = [
  { part: 'produce', what: 'writes', quotas: 'producer_byte_rate or request_percentage' },
  { part: 'consume', what: 'reads', quotas: 'consumer_byte_rate or request_percentage' },
] as const;

function listThrottled(run: MeasuredRun) {
  return probes.flatMap(({ part, what, quotas }) => {
    const longestMs = run[part]?.longestThrottledMs;
    if (longestMs === undefined) return [];
    const text = `a quota (${quotas}) throttled the ${what} of kafka-chaos, with up to ${formatDuration(longestMs)} between two successful ${what}`;
    return [{ longestMs, text }];
  });
}

export const describeThrottling = (run: MeasuredRun): string[] =>
  listThrottled(run).map(({ text }) => `${text}; waiting for a quota does not count as an outage`);

/** @returns no check if nothing was throttled */
export function checkThrottling(run: MeasuredRun, limitMs: number): Statement[] {
  const throttled = listThrottled(run);
  if (throttled.length === 0) return [];
  const doubts = throttled
    .filter(({ longestMs }) => longestMs > limitMs)
    .map(({ text }) => `${text}, which may hide an outage; raise the quota, or lower --rate`);
  return [
    {
      title: 'No quota kept the probe from measuring',
      passed: doubts.length === 0 || null,
      finding: throttled.map(({ text }) => text).join('; '),
      doubts,
    },
  ];
}
