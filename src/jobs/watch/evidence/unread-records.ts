/**
 * Checks that no records are deleted before a consumer group has read them, unless the topic's retention had
 * expired anyway.
 */

import { sum } from 'd3-array';
import { pluralize, shortenList } from '../../../base/text/words.ts';
import {
  type GroupState,
  getTopic,
  type Offsets,
  type Retention,
} from '../../../model/cluster/partitions.ts';
import { isRepartitionTopic } from '../names.ts';
import type { EvidenceContext } from './context.ts';
import type { Finding } from './finding.ts';

type Groups = ReadonlyMap<string, GroupState>;

/** What is known about one group in one partition. */
interface Position {
  offset: number;
  logStart: number;
  /**
   * Retention may delete the records below this offset before the next sample; undefined if that is unknown.
   */
  expiresBelow: number | undefined;
  /** The most that the offset has advanced between two samples. */
  longestStep: number;
  /** The log had passed the group before the watch, so the group is not in use. */
  isAbandoned: boolean;
}

interface Loss {
  /**
   * `deleted`: the log start has passed the group. `unexplained`: it has, and retention may be the cause.
   * `jumped`: both have moved between two samples. `doomed`: Kafka has yet to apply a lower retention time.
   * `endangered`: or a lower size.
   */
  kind: 'deleted' | 'unexplained' | 'jumped' | 'doomed' | 'endangered';
  group: string;
  topic: string;
  count: number;
}

export interface UnreadRecords {
  /** The partitions for which a group has committed. */
  consumed: ReadonlySet<string>;
  /** @param starts were read before the groups, so that a group behind one of them was really overtaken */
  add(groups: Groups, starts: ReadonlyMap<string, number>): void;
  /** The partitions of the last sample in which retention could overtake a group. */
  listAtRisk(): string[];
  /** @param boundaries see the event `expiry`; a partition is missing if its boundary is unknown */
  addExpiry(boundaries: ReadonlyMap<string, number>): void;
  conclude(lowered: LoweredRetention): void;
}

export function trackUnreadRecords(
  { report, isAllowed }: EvidenceContext,
  retention: ReadonlyMap<string, Retention>,
  ends: Offsets,
): UnreadRecords {
  /** By group, and by partition name. */
  const positions = new Map<string, Map<string, Position>>();
  const consumed = new Set<string>();
  let updated: [string, Position][] = [];
  const losses: Loss[] = [];
  const getEnd = (name: string) => ends.get(name)?.offset ?? 0;
  /** How many records below `boundary` a group at `offset` has not read, and would have been able to. */
  const countUnread = (
    { logStart, expiresBelow = 0, isAbandoned }: Position,
    offset: number,
    boundary: number,
  ) => (isAbandoned ? 0 : boundary - Math.max(offset, logStart, expiresBelow));

  const findLoss = (name: string, before: Position, offset: number, logStart: number) => {
    // A limit on the size never empties a log.
    const maySizeExplain =
      (retention.get(getTopic(name))?.bytes ?? Infinity) < Infinity && logStart < getEnd(name);
    const isUnexplained = maySizeExplain || before.expiresBelow === undefined;
    const count = countUnread(before, offset, logStart);
    if (count > 0) return { kind: isUnexplained ? 'unexplained' : 'deleted', count } as const;
    // A consumer that finds its offset out of range jumps ahead.
    const hasJumped = offset - before.offset > 10 * Math.max(before.longestStep, 100);
    const skipped = countUnread(before, before.offset, logStart);
    return hasJumped && !isUnexplained && skipped > 0
      ? ({ kind: 'jumped', count: skipped } as const)
      : undefined;
  };

  /** Retention can only overtake a group that does not move, or is in the older half of the log. */
  const isAtRisk = ([name, { offset, logStart, longestStep, isAbandoned }]: [string, Position]) =>
    !isAbandoned && offset < getEnd(name) && (longestStep === 0 || offset - logStart < getEnd(name) - offset);

  return {
    consumed,
    add(groups, starts) {
      updated = [];
      for (const [group, { offsets, caughtUp }] of groups) {
        const known = positions.getOrInsertComputed(group, () => new Map<string, Position>());
        for (const [name, stored] of offsets) {
          const offset = caughtUp?.has(name) ? Math.max(stored, getEnd(name)) : stored;
          if (!isRepartitionTopic(getTopic(name))) consumed.add(name);
          const [before, logStart] = [known.get(name), starts.get(name)];
          if (logStart === undefined) continue;
          const loss = before && findLoss(name, before, offset, logStart);
          if (loss !== undefined) losses.push({ ...loss, group, topic: getTopic(name) });
          const longestStep = before === undefined ? 0 : Math.max(before.longestStep, offset - before.offset);
          const isAbandoned = (before?.isAbandoned ?? true) && offset < logStart;
          known.set(name, { offset, logStart, expiresBelow: 0, longestStep, isAbandoned });
          updated.push([name, known.get(name)!]);
        }
      }
    },
    listAtRisk: () => [...new Set(updated.filter(isAtRisk).map(([name]) => name))],
    addExpiry(boundaries) {
      for (const [name, position] of updated) position.expiresBelow = boundaries.get(name);
    },
    conclude(lowered) {
      const deleted = new Set(
        losses.flatMap(({ kind, group, topic }) => (kind === 'deleted' ? `${topic} ${group}` : [])),
      );
      for (const [group, known] of positions) {
        for (const [name, position] of known) {
          const topic = getTopic(name);
          if (deleted.has(`${topic} ${group}`)) continue;
          const count = countUnread(position, position.offset, lowered.boundaries.get(name) ?? 0);
          const lag = countUnread(position, position.offset, getEnd(name));
          if (count > 0) losses.push({ kind: 'doomed', group, topic, count });
          else if (lag > 0 && lowered.bySize.has(topic))
            losses.push({ kind: 'endangered', group, topic, count: lag });
        }
      }
      const isIntended = ({ group, topic }: Loss) => isAllowed(group) || isAllowed(topic);
      for (const same of Map.groupBy(
        losses,
        (each) => `${each.kind} ${each.topic} ${isIntended(each)}`,
      ).values()) {
        const finding = describeLosses(same);
        if (!isIntended(same[0]!)) report(finding);
        else if (finding.state === 'broken') report({ ...finding, state: 'noted' });
      }
      report({ statement: 'unread-records', state: 'proved', text: '' });
    },
  };
}

/** @param losses of the same kind, in the same topic */
function describeLosses(losses: readonly Loss[]): Finding {
  const { kind, topic } = losses[0]!;
  const byGroup = Map.groupBy(losses, ({ group }) => group);
  const counts = [...byGroup.values()].map((same) => sum(same, ({ count }) => count));
  const records = `${counts.length > 1 ? 'up to ' : ''}${pluralize(Math.max(...counts), 'unread record')} of topic ${topic}`;
  const groups = `${counts.length > 1 ? 'groups' : 'group'} ${shortenList([...byGroup.keys()].sort().join(', '))}`;
  const findings = {
    deleted: { state: 'broken', text: `${groups} lost ${records}: the records were deleted` },
    doomed: {
      state: 'broken',
      text: `${groups} will lose ${records}: the records are older than the topic's new retention time`,
    },
    endangered: {
      state: 'not-checked',
      text: `whether ${groups} will lose ${records}`,
      reason: 'retention.bytes was lowered, and Kafka may not have applied it yet',
    },
    jumped: { state: 'unknown', text: `${groups} may have lost ${records}: the records were deleted` },
    unexplained: {
      state: 'not-checked',
      text: `why ${groups} lost ${records}`,
      reason: "the records may have been deleted by the topic's normal retention or by the change",
    },
  } as const;
  return {
    statement: 'unread-records',
    ...(byGroup.size === 1 && { group: losses[0]!.group }),
    ...findings[kind],
  };
}

export interface LoweredRetention {
  /** By partition name, the offset below which Kafka will delete at its next check, because of their age. */
  boundaries: Map<string, number>;
  /** The topics with a lower retention.bytes. Offsets do not show which records exceed it. */
  bySize: Set<string>;
}
