/** Tells which records the retention of their topic deletes anyway. */

import { listOffsets } from '../../../kafka/requests/partition-offsets.ts';
import { fetchRetention } from '../../../kafka/requests/topic-limits.ts';
import { getTopic, type Offsets, type Partition, type Retention } from '../../../model/cluster/partitions.ts';
import type { LoweredRetention } from '../evidence/unread-records.ts';
import type { ConnectedContext, Snapshot } from './context.ts';

const lookUpEveryMs = 30_000;

/**
 * @param retention by topic, as it was before the change
 * @param getPauseMs the time between two refreshes
 */
export function trackExpiry(
  context: ConnectedContext,
  retention: ReadonlyMap<string, Retention>,
  ends: Offsets,
  getPauseMs: () => number,
) {
  const { connections, clock } = context;
  const lookups = new Map<string, { offset: number | undefined; atMs: number }>();
  const getRetentionMs = (topic: string) => retention.get(topic)?.ms ?? Infinity;
  /** Records that expire within this time count as expired. */
  const getMarginMs = () => 2 * Math.max(lookUpEveryMs, getPauseMs());

  /** @returns by partition name, the first offset that is younger than the age for its topic */
  const findYounger = async (
    { brokers }: Snapshot,
    partitions: Partition[],
    getAgeMs: (topic: string) => number,
  ) => {
    const getTimestampMs = ({ topic }: Partition) => Math.max(0, Date.now() - getAgeMs(topic));
    const found = await listOffsets({ connections, brokers }, partitions, getTimestampMs);
    return new Map(
      [...found].map(([name, { offset }]) => [name, offset < 0 ? (ends.get(name)?.offset ?? 0) : offset]),
    );
  };

  return {
    /**
     * Looks up the partitions whose last lookup is too old. A lookup by time can reach tiered storage, so
     * name only those that matter.
     */
    async refresh(snapshot: Snapshot, names: Iterable<string>): Promise<void> {
      const atMs = clock.now() / 1e6;
      const due = [...names]
        .filter((name) => atMs - (lookups.get(name)?.atMs ?? -Infinity) > lookUpEveryMs)
        .flatMap((name) => snapshot.partitions.get(name) ?? [])
        .filter(({ topic }) => getRetentionMs(topic) < Infinity);
      const found = await findYounger(snapshot, due, (topic) => getRetentionMs(topic) - getMarginMs());
      for (const { name } of due) lookups.set(name, { offset: found.get(name), atMs });
    },
    /** Retention by time may delete the records below this offset before the next refresh, if known. */
    findBoundary(name: string): number | undefined {
      if (!retention.has(getTopic(name))) return undefined;
      if (getRetentionMs(getTopic(name)) <= getMarginMs()) return Number.MAX_SAFE_INTEGER;
      return lookups.has(name) ? lookups.get(name)!.offset : 0;
    },

    async findLowered(snapshot: Snapshot, names: Iterable<string>): Promise<LoweredRetention> {
      const partitions = [...names].flatMap((name) => snapshot.partitions.get(name) ?? []);
      const topics = [...new Set(partitions.map(({ topic }) => topic))].filter((topic) =>
        retention.has(topic),
      );
      const now = await fetchRetention(context, topics).catch(() => retention);
      const lowered = partitions.filter(
        ({ topic }) => (now.get(topic)?.ms ?? Infinity) < getRetentionMs(topic),
      );
      const isSmaller = (topic: string) => (now.get(topic)?.bytes ?? Infinity) < retention.get(topic)!.bytes;
      return {
        boundaries: await findYounger(snapshot, lowered, (topic) => now.get(topic)!.ms),
        bySize: new Set(topics.filter(isSmaller)),
      };
    },
  };
}
