import { extent, sum } from 'd3-array';
import type { Event, EventOf } from '../../../model/history/entry.ts';
import { ceilMs } from '../../../model/history/measures/time.ts';
import { type GroupName, mapGroups, mirrorPartitions, type OffsetReset, type Region } from '../model.ts';

/** A number of records, and the period in which they were written. */
export interface Extent {
  records: number;
  ms: number;
}

/** What a failover would cost at one moment. */
export interface Moment {
  atNs: number;
  lost: Extent;
  groups: Record<GroupName, { reread: Extent; skipped: number }>;
}

interface Copy {
  partition: number;
  offset: number;
  id: number;
}

/** Follows each record by its id: when it was acknowledged, where its copies are, and who has read it. */
export class Ledger {
  /** When each record was acknowledged, by its id. */
  readonly acknowledged: Record<Region, Map<number, number>> = { primary: new Map(), standby: new Map() };
  readonly read = mapGroups(() => ({ primary: new Set<number>(), standby: new Set<number>() }));
  readonly duplicated = new Set<number>();
  readonly aborted = new Set<number>();
  readonly #logs: Copy[][] = Array.from({ length: mirrorPartitions }, () => []);
  /** A group gets a record if it begins at or before the last copy. */
  readonly #lastCopies = new Map<number, Copy>();
  /** Acknowledged, and not in the standby cluster. The oldest comes first. */
  readonly #missing = new Set<number>();
  /** In the standby cluster, and not yet processed by the group in the primary cluster. */
  readonly #unread = mapGroups(() => new Set<number>());
  #lastWriteNs = 0;

  add(event: Event): void {
    if (event.kind === 'mirror-written') this.#addWrites(event);
    if (event.kind === 'mirror-arrived')
      for (const [partition, offset, id] of event.records) this.#addCopy({ partition, offset, id });
    if (event.kind !== 'mirror-read') return;
    for (const id of event.ids) {
      this.read[event.group][event.region].add(id);
      if (event.region === 'primary') this.#unread[event.group].delete(id);
    }
  }

  #addWrites({ region, ids, timeNs }: EventOf<'mirror-written'>): void {
    for (const id of ids) this.acknowledged[region].set(id, timeNs);
    if (region === 'standby') return;
    this.#lastWriteNs = timeNs;
    // A copy can be seen before the acknowledgement is.
    for (const id of ids) if (!this.#lastCopies.has(id)) this.#missing.add(id);
  }

  #addCopy(copy: Copy): void {
    const { id, partition } = copy;
    if (id < 0) {
      this.aborted.add(id);
      return;
    }
    if (this.#lastCopies.has(id)) this.duplicated.add(id);
    this.#logs[partition]?.push(copy);
    this.#lastCopies.set(id, copy);
    this.#missing.delete(id);
    for (const [group, { primary }] of Object.entries(this.read))
      if (!primary.has(id)) this.#unread[group as GroupName].add(id);
  }

  measureLoss(): Extent {
    const [oldest] = this.#missing;
    const sinceNs = oldest === undefined ? this.#lastWriteNs : this.acknowledged.primary.get(oldest)!;
    return { records: this.#missing.size, ms: ceilMs(this.#lastWriteNs - sinceNs) };
  }

  /** The records that the group has processed in both clusters. */
  measureReread(group: GroupName): Extent {
    const { primary, standby } = this.read[group];
    return this.#measure([...standby].filter((id) => primary.has(id)));
  }

  /** The acknowledged records in the standby cluster that the group has processed in neither cluster. */
  countSkipped(group: GroupName): number {
    const { primary, standby } = this.acknowledged;
    const isSkipped = (id: number) =>
      (primary.has(id) || standby.has(id)) && !this.read[group].standby.has(id);
    return [...this.#unread[group]].filter(isSkipped).length;
  }

  /** Computes what the groups would do if they resumed at these offsets now. */
  predictFailover({ timeNs, offsets, ends }: EventOf<'mirror-offsets'>, reset: OffsetReset): Moment {
    const predictGroup = (group: GroupName) => {
      const starts = offsets[group].map((offset) => offset ?? (reset === 'latest' ? Infinity : 0));
      const ahead = this.#logs.flatMap((log, partition) =>
        log.slice(log.findLastIndex(({ offset }) => offset < starts[partition]!) + 1),
      );
      const reread = new Set(ahead.map(({ id }) => id).filter((id) => this.read[group].primary.has(id)));
      const behind = [...this.#unread[group]]
        .map((id) => this.#lastCopies.get(id)!)
        .filter(({ partition, offset }) => offset < starts[partition]!);
      // The first records after the switch would get the offsets between the end and the committed offset.
      const unwritten = sum(offsets[group], (offset, partition) =>
        Math.max(0, (offset ?? 0) - ends[partition]!),
      );
      return { reread: this.#measure([...reread]), skipped: behind.length + unwritten };
    };
    return { atNs: timeNs, lost: this.measureLoss(), groups: mapGroups(predictGroup) };
  }

  #measure(ids: readonly number[]): Extent {
    const times = ids.flatMap((id) => this.acknowledged.primary.get(id) ?? []);
    const [firstNs = 0, lastNs = 0] = extent(times);
    return { records: ids.length, ms: ceilMs(lastNs - firstNs) };
  }
}
