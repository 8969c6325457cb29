import type { EventOf } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { getPartition, groupNames, mirrorPartitions } from '../model.ts';
import { Ledger, type Moment } from './ledger.ts';

interface SeenEvents {
  switched?: EventOf<'mirror-switched'>;
  /** Missing if the run was broken off, so that nobody knows what would still have arrived. */
  ended?: EventOf<'mirror-ended'>;
  lastOffsets?: EventOf<'mirror-offsets'>;
  /** The first in which the new group had offsets. */
  newGroupFound?: EventOf<'mirror-offsets'>;
}

export interface MirrorHistory extends SeenEvents {
  began: EventOf<'mirror-began'>;
  ledger: Ledger;
  moments: Moment[];
  crashes: number;
  /** When all partitions of the standby cluster had acknowledged a write. */
  writesResumedNs: number | undefined;
  /** When all groups had read a new record of each of these partitions. */
  readsResumedNs: number | undefined;
}

/** The result is null if the run had no mirror. */
export function followMirror(): Fold<MirrorHistory | null> {
  const ledger = new Ledger();
  const moments: Moment[] = [];
  const seen: SeenEvents = {};
  let began: EventOf<'mirror-began'> | undefined;
  const reads: EventOf<'mirror-read'>[] = [];
  let crashes = 0;
  return {
    add(entry) {
      if (entry.type !== 'event') return;
      ledger.add(entry);
      if (entry.kind === 'mirror-began') began = entry;
      if (entry.kind === 'mirror-switched') seen.switched = entry;
      if (entry.kind === 'mirror-ended') seen.ended = entry;
      if (entry.kind === 'mirror-crashed') crashes++;
      if (entry.kind === 'mirror-read' && entry.region === 'standby') reads.push(entry);
      if (entry.kind !== 'mirror-offsets' || began === undefined) return;
      seen.lastOffsets = entry;
      const moment = ledger.predictFailover(entry, began.offsetReset);
      if (!entry.offsets.new.includes(null)) seen.newGroupFound ??= entry;
      // Every group begins without offsets. That time has its own field, and would hide all other moments.
      else moment.groups.new = { reread: { records: 0, ms: 0 }, skipped: 0 };
      moments.push(moment);
    },
    result() {
      if (began === undefined) return null;
      const written = ledger.acknowledged.standby;
      const groupsNs = groupNames.map((group) =>
        findWhenAllServed(
          reads
            .filter((each) => each.group === group)
            .flatMap(({ ids, timeNs }) => ids.filter((id) => written.has(id)).map((id) => [id, timeNs])),
        ),
      );
      const writesResumedNs = findWhenAllServed([...written]);
      const readsResumedNs = groupsNs.includes(undefined) ? undefined : Math.max(...(groupsNs as number[]));
      return { ...seen, began, ledger, moments, crashes, writesResumedNs, readsResumedNs };
    },
  };
}

/** @param served in order of time */
function findWhenAllServed(served: readonly (readonly [id: number, atNs: number])[]): number | undefined {
  const partitions = new Set<number>();
  return served.find(([id]) => partitions.add(getPartition(id)).size === mirrorPartitions)?.[1];
}
