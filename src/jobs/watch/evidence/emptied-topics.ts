/**
 * Names topics whose records were all deleted during the change. That matters also without a consumer group,
 * as for a changelog.
 */

import type { Offsets, Retention } from '../../../model/cluster/partitions.ts';
import { getTopic } from '../../../model/cluster/partitions.ts';
import type { Scene } from './scene.ts';
import { listNames } from './scene.ts';

/**
 * @param starts the log start offsets before the change, by partition name
 * @returns a function that takes those at the end, and returns the emptied topics
 */
export function rememberContents(
  { clock, report }: Scene,
  starts: ReadonlyMap<string, number>,
  ends: Offsets,
  retention: ReadonlyMap<string, Retention>,
): (now: ReadonlyMap<string, number>) => string[] {
  const filled = [...starts]
    .map(([name, start]) => ({ name, start, end: ends.get(name)?.offset ?? 0 }))
    .filter(({ start, end }) => end > start);
  return (now) => {
    // Within a long watch, a short retention replaces all records by itself.
    const outlivesWatch = (topic: string) =>
      (retention.get(topic)?.ms ?? Infinity) > (2 * clock.now()) / 1e6 + 60_000;
    const topics = [...Map.groupBy(filled, ({ name }) => getTopic(name))]
      .filter(
        ([topic, all]) => outlivesWatch(topic) && all.every(({ name, end }) => (now.get(name) ?? 0) >= end),
      )
      .map(([topic]) => topic);
    // The last records of a quiet topic can expire at any time, so this does not decide.
    const text = `all records that were in ${listNames(topics)} before the change were deleted, either by the change or by retention`;
    if (topics.length > 0) report({ statement: 'topic-records', state: 'noted', text });
    return topics;
  };
}
