/** The progress of one group on each of its partitions. Times are in ns since the run began. */

import type { GroupState, Offsets } from '../../../model/cluster/partitions.ts';
import { type OffsetResets, trackOffsetResets } from './offset-resets.ts';

export interface Position {
  partition: string;
  offset: number;
  /** The high watermark when the group was first seen on this partition. */
  firstEnd: number;
  /**
   * Whether it had kept up until then. A group can have old offsets for partitions that it no longer reads.
   */
  wasCurrent: boolean;
  /** The time of the sample before the one that showed the last commit; -Infinity if none was seen. */
  committedAfterNs: number;
  /**
   * The same for the last proof that it reads. One commit is no proof: a timer can commit what was read
   * earlier.
   */
  readAfterNs: number;
  /** Whether a commit was seen in the seconds before the change. */
  wasCommitting: boolean;
  /** The shortest and the longest time between two commits. */
  intervalNs: number;
  longestPauseNs: number;
}

type Logs = { ends: Offsets; recent: ReadonlyMap<string, number> };

/** The marker at the end of a transaction takes an offset that many consumers do not commit. */
const markerOffsets = 1;
/**
 * With several producers, or after an abort, a log can end with this many offsets that no consumer receives.
 */
export const fewOffsets = 10;
const mostMissedSamples = 2;

export class TrackedGroup {
  readonly name: string;
  readonly resets: OffsetResets;
  /** Before the change. */
  readonly hadMembers: boolean;
  last: GroupState;

  readonly #logs: Logs;
  readonly #positions = new Map<string, Position>();
  #lastNs: number;
  #missedSamples = 0;
  /** Whether members came only later, like those of a scheduled job. */
  #isVisited = false;

  constructor(name: string, first: GroupState, askedNs: number, logs: Logs) {
    this.name = name;
    this.resets = trackOffsetResets(name, first, askedNs);
    this.last = first;
    this.hadMembers = first.hasMembers;
    this.#logs = logs;
    this.#lastNs = askedNs;
    this.add(first, askedNs);
  }

  get isDeleted(): boolean {
    return this.#missedSamples > mostMissedSamples;
  }

  get hasLostMembers(): boolean {
    return this.hadMembers && !this.last.hasMembers;
  }

  /** @param now undefined if no coordinator listed the group */
  add(now: GroupState | undefined, askedNs: number, isBeforeChange = false): void {
    this.#missedSamples = now === undefined ? this.#missedSamples + 1 : 0;
    if (now === undefined) return;
    this.last = now;
    this.#isVisited ||= now.hasMembers && !this.hadMembers;
    for (const [partition, offset] of now.offsets) {
      const position = this.#positions.get(partition) ?? this.#begin(partition, offset);
      if (offset > position.offset) {
        const pauseNs = this.#lastNs - position.committedAfterNs;
        position.intervalNs = Math.min(position.intervalNs, pauseNs);
        if (pauseNs < Infinity) position.longestPauseNs = Math.max(position.longestPauseNs, pauseNs);
        position.readAfterNs = Math.max(position.readAfterNs, position.committedAfterNs);
        position.committedAfterNs = this.#lastNs;
        position.wasCommitting ||= isBeforeChange;
      }
      if (now.caughtUp?.has(partition)) position.readAfterNs = askedNs;
      position.offset = offset;
    }
    this.resets.add(now, askedNs);
    this.#lastNs = askedNs;
  }

  listPositions(): Position[] {
    return [...this.#positions.values()].filter(({ partition }) => this.last.offsets.has(partition));
  }

  listInUse(): Position[] {
    return this.listPositions().filter(
      ({ wasCurrent, committedAfterNs }) => wasCurrent || committedAfterNs > -Infinity,
    );
  }

  countUnread({ partition, offset, firstEnd }: Position, ends: Offsets = this.#logs.ends): number {
    const end = ends.get(partition)?.offset ?? 0;
    const isAtRest = end === firstEnd && end - offset <= fewOffsets;
    return isAtRest || this.last.caughtUp?.has(partition) ? 0 : Math.max(0, end - offset - markerOffsets);
  }

  /**
   * The partitions with unread records that it has not read since this time, or has an open transaction
   * ahead.
   */
  findStuck(sinceNs: number, { ends, openTransactions }: Backlog): Position[] {
    const inUse = this.listInUse();
    const commitsWithoutMembers = !this.#isVisited && inUse.some(({ intervalNs }) => intervalNs < Infinity);
    if (!this.hadMembers && !commitsWithoutMembers) return [];
    return inUse.filter(
      (each) =>
        this.countUnread(each, ends) > 0 &&
        (each.readAfterNs < sinceNs || each.offset <= (openTransactions.get(each.partition) ?? -1)),
    );
  }

  #begin(partition: string, offset: number): Position {
    const firstEnd = this.#logs.ends.get(partition)?.offset ?? 0;
    const firstRecent = this.#logs.recent.get(partition) ?? -1;
    const wasCurrent =
      firstEnd - offset <= markerOffsets ||
      this.last.caughtUp?.has(partition) ||
      (firstRecent >= 0 && offset > firstRecent);
    const position = {
      partition,
      offset,
      firstEnd,
      wasCurrent,
      committedAfterNs: -Infinity,
      readAfterNs: -Infinity,
      wasCommitting: false,
      intervalNs: Infinity,
      longestPauseNs: 0,
    };
    this.#positions.set(partition, position);
    return position;
  }
}

export interface Backlog {
  /** The high watermarks after the change. Groups are not expected to read later records. */
  ends: Offsets;
  /** By partition name, where a transaction begins that has been open since then. */
  openTransactions: ReadonlyMap<string, number>;
}
