/**
 * Names topics whose records were all deleted during the change. That matters also without a consumer group,
 * as for a changelog.
 */

import { listOffsets, logPositions } from '../../../kafka/requests/partition-offsets.ts';
import type { Offsets, Retention } from '../../../model/cluster/partitions.ts';
import { isOwn } from '../../../model/cluster/partitions.ts';
import type { Finding } from './finding.ts';
import { type ConnectedScene, isRepartitionTopic, listNames, type Snapshot } from './scene.ts';

/** @returns a function that finds the emptied topics at the end */
export async function rememberContents(
  { connections, clock, isAllowed }: ConnectedScene,
  first: Snapshot,
  ends: Offsets,
  retention: ReadonlyMap<string, Retention>,
): Promise<(last: Snapshot) => Promise<{ topics: string[]; findings: Finding[] }>> {
  const readStarts = ({ brokers, partitions }: Snapshot) => {
    const wanted = partitions
      .values()
      .filter(({ topic }) => !isOwn(topic) && !isAllowed(topic) && !isRepartitionTopic(topic));
    return listOffsets({ connections, brokers }, wanted, () => logPositions.logStart);
  };
  const starts = await readStarts(first);
  const filled = [...first.partitions.values()]
    .map(({ name, topic }) => ({ name, topic, end: ends.get(name)?.offset ?? 0 }))
    .filter(({ name, end }) => end > (starts.get(name)?.offset ?? Infinity));
  return async (last) => {
    const now = await readStarts(last);
    // Within a long watch, a short retention replaces all records by itself.
    const outlivesWatch = (topic: string) =>
      (retention.get(topic)?.ms ?? Infinity) > (2 * clock.now()) / 1e6 + 60_000;
    const topics = [...Map.groupBy(filled, ({ topic }) => topic)]
      .filter(
        ([topic, all]) =>
          outlivesWatch(topic) && all.every(({ name, end }) => (now.get(name)?.offset ?? 0) >= end),
      )
      .map(([topic]) => topic);
    // The last records of a quiet topic can expire at any time, so this does not decide.
    const text = `all records that were in ${listNames(topics)} before the change were deleted, either by the change or by retention`;
    return {
      topics,
      findings: topics.length === 0 ? [] : [{ statement: 'topic-records', state: 'noted', text }],
    };
  };
}
