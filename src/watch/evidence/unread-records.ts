/** Checks that no records are deleted before a consumer group has read them, unless the topic's retention had expired anyway. */
import type { GroupState } from '../../kafka/group-states.ts';
import { type EpochOffset, listOffsets, logPositions } from '../../kafka/partition-offsets.ts';
import { getTopic, type Partition } from '../../kafka/partitions.ts';
import type { Retention } from '../../kafka/topic-limits.ts';
import { pluralize } from '../../text/words.ts';
import { type ConnectedScene, listNames, type Snapshot } from './scene.ts';

type Offsets = ReadonlyMap<string, EpochOffset>;
type Groups = ReadonlyMap<string, GroupState>;

/** What is known about one group in one partition. */
interface Position {
  offset: number;
  logStart: number;
  /** Retention may delete the records below this offset before the next sample. */
  expiresBelow: number;
  /** The most that the offset has advanced between two samples. */
  longestStep: number;
  /** The log had passed the group before the watch, so the group is not in use. */
  isAbandoned: boolean;
}

interface Loss {
  state: 'broken' | 'unknown' | 'noted';
  group: string;
  topic: string;
  count: number;
}

/** Records that expire within this time count as expired: longer than the time between two lookups. */
const expiryMarginMs = 60_000;
const lookUpExpiryEveryMs = 30_000;

export interface UnreadRecords {
  /** @param fetchGroups is called after the log start offsets were read, so that a group behind one of them was really overtaken */
  sample(snapshot: Snapshot, fetchGroups: () => Promise<Groups>): Promise<void>;
  conclude(): void;
}

/** @param retention by topic, as it was before the change */
export function trackUnreadRecords(
  { connections, clock, report, isAllowed }: ConnectedScene,
  retention: ReadonlyMap<string, Retention>,
  ends: Offsets,
): UnreadRecords {
  /** By group, and by partition name. */
  const positions = new Map<string, Map<string, Position>>();
  /** The partitions for which a group has committed. */
  const consumed = new Set<string>();
  const expiry = new Map<string, { offset: number; atNs: number }>();
  const losses: Loss[] = [];

  /** A lookup by time can reach tiered storage, so it is only made where a group is close to the oldest records. */
  const lookUpExpiry = async ({ brokers, partitions }: Snapshot, atRisk: ReadonlySet<string>) => {
    const getRetentionMs = ({ topic }: Partition) => retention.get(topic)?.ms ?? Infinity;
    const isDue = (name: string) =>
      clock.now() - (expiry.get(name)?.atNs ?? -Infinity) > lookUpExpiryEveryMs * 1e6;
    const wanted = [...atRisk]
      .flatMap((name) => partitions.get(name) ?? [])
      .filter((each) => isDue(each.name) && getRetentionMs(each) < Date.now());
    const getLimitMs = (each: Partition) => Date.now() - getRetentionMs(each) + expiryMarginMs;
    for (const [name, { offset }] of await listOffsets({ connections, brokers }, wanted, getLimitMs))
      expiry.set(name, { offset: offset < 0 ? (ends.get(name)?.offset ?? 0) : offset, atNs: clock.now() });
  };

  const findLoss = (name: string, before: Position, offset: number, logStart: number) => {
    const topic = getTopic(name);
    const { ms = Infinity, isLimitedBySize = true } = retention.get(topic) ?? {};
    if (before.isAbandoned || ms <= expiryMarginMs) return undefined;
    const countFrom = (position: number) =>
      logStart - Math.max(position, before.logStart, before.expiresBelow);
    // A limit on the size never empties a log.
    const maySizeExplain = isLimitedBySize && logStart < (ends.get(name)?.offset ?? 0);
    if (countFrom(offset) > 0) {
      const state = maySizeExplain || !retention.has(topic) ? 'noted' : 'broken';
      return { state, topic, count: countFrom(offset) } as const;
    }
    // A consumer that finds its offset out of range jumps ahead. Kafka Streams deletes what it has read in its repartition topics.
    const hasJumped = offset - before.offset > 10 * Math.max(before.longestStep, 100);
    if (!hasJumped || maySizeExplain || topic.endsWith('-repartition')) return undefined;
    const count = countFrom(before.offset);
    return count > 0 ? ({ state: 'unknown', topic, count } as const) : undefined;
  };

  return {
    async sample(snapshot, fetchGroups) {
      const wanted = [...consumed].flatMap((name) => snapshot.partitions.get(name) ?? []);
      const leaders = { connections, brokers: snapshot.brokers };
      const starts = await listOffsets(leaders, wanted, () => logPositions.logStart);
      const updated: [string, Position][] = [];
      for (const [group, { offsets }] of await fetchGroups()) {
        const known = positions.get(group) ?? new Map<string, Position>();
        positions.set(group, known);
        for (const [name, offset] of offsets) {
          consumed.add(name);
          const [before, logStart] = [known.get(name), starts.get(name)?.offset];
          if (logStart === undefined) continue;
          const loss = before && findLoss(name, before, offset, logStart);
          if (loss !== undefined) losses.push({ ...loss, group });
          const longestStep = before === undefined ? 0 : Math.max(before.longestStep, offset - before.offset);
          const isAbandoned = (before?.isAbandoned ?? true) && offset < logStart;
          known.set(name, { offset, logStart, expiresBelow: 0, longestStep, isAbandoned });
          updated.push([name, known.get(name)!]);
        }
      }
      const isAtRisk = ([name, { offset, logStart, longestStep, isAbandoned }]: [string, Position]) => {
        const end = ends.get(name)?.offset ?? 0;
        return !isAbandoned && offset < end && (longestStep === 0 || offset - logStart < end - offset);
      };
      await lookUpExpiry(snapshot, new Set(updated.filter(isAtRisk).map(([name]) => name)));
      for (const [name, position] of updated) position.expiresBelow = expiry.get(name)?.offset ?? 0;
    },
    conclude() {
      const statement = 'unread-records';
      const judged = losses.map((loss) =>
        isAllowed(loss.group) || isAllowed(loss.topic)
          ? { ...loss, isAllowed: true }
          : { ...loss, isAllowed: false },
      );
      for (const same of Map.groupBy(
        judged,
        (each) => `${each.state} ${each.topic} ${each.isAllowed}`,
      ).values()) {
        const { state, isAllowed } = same[0]!;
        report({ statement, state: isAllowed ? 'noted' : state, text: describeLosses(same) });
      }
      report({ statement, state: 'proved', text: '' });
    },
  };
}

/** @param losses with the same state, in the same topic */
function describeLosses(losses: readonly Loss[]): string {
  const { state, topic } = losses[0]!;
  const byGroup = Map.groupBy(losses, ({ group }) => group);
  const counts = [...byGroup.values()].map((same) => same.reduce((sum, { count }) => sum + count, 0));
  const most = `${counts.length > 1 ? 'up to ' : ''}${pluralize(Math.max(...counts), 'record')}`;
  const groups = `${counts.length > 1 ? 'groups' : 'group'} ${listNames([...byGroup.keys()].sort())}`;
  if (state === 'unknown') return `${groups} may have skipped ${most} that were deleted from topic ${topic}`;
  const deleted = `${groups} lost ${most} of topic ${topic}, which were deleted unread`;
  return state === 'noted' ? `${deleted}, possibly by the topic's retention` : deleted;
}
