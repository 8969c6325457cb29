/** Whether a quota throttled the probe. That is no outage, but the probe does not measure while it waits. */

import { formatDuration } from '../../../base/text/words.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';

/** Kafka does not say which quota a client has exceeded. */
const probes = [
  { part: 'produce', what: 'writes', quotas: 'producer_byte_rate or request_percentage' },
  { part: 'consume', what: 'reads', quotas: 'consumer_byte_rate or request_percentage' },
] as const;

export const describeThrottling = (run: MeasuredRun): string[] =>
  probes.flatMap(({ part, what, quotas }) => {
    const longestMs = run[part]?.longestThrottledMs;
    if (longestMs === undefined) return [];
    return `a quota (${quotas}) throttled the ${what} of kafka-chaos, with up to ${formatDuration(longestMs)} between two successful ${what}; waiting for a quota does not count as an outage`;
  });
