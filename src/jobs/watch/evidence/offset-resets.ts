/**
 * Finds committed offsets that somebody has reset during the change. At the end, such a group can look as if
 * nothing had happened.
 */

import { sum } from 'd3-array';
import { pluralize } from '../../../base/text/words.ts';
import type { GroupState } from '../../../model/cluster/partitions.ts';
import { type Finding, notChecked } from './finding.ts';

/** In this time, no consumer can join its group, read, commit and leave again. */
const shortestVisitNs = 3e9;
const statement = 'groups-resume';

export interface OffsetResets {
  add(now: GroupState, askedNs: number): void;
  conclude(): Finding[];
}

/** @param first the group before the change, at `firstNs` */
export function trackOffsetResets(name: string, first: GroupState, firstNs: number): OffsetResets {
  let [last, lastNs] = [first, firstNs];
  /** The times at which offsets advanced while the group had no member. */
  const jumps: { records: number; withinNs: number }[] = [];
  let rewind: { partition: string; from: number; to: number } | undefined;

  const describeJumps = (): Finding[] => {
    // Consumers that use assign(), and MirrorMaker, commit again and again without a member.
    if (jumps.length === 0 || (jumps.length > 1 && !first.hasMembers)) return [];
    if (!last.isSubscriber) {
      const reason =
        'its offsets moved forward once while it had no members, which can mean either an offset reset or a consumer that uses assign()';
      return [notChecked(statement, `whether group ${name} skipped records`, reason)];
    }
    const skipped = sum(jumps, ({ records }) => records);
    const isProved = first.hasMembers && jumps.some(({ withinNs }) => withinNs < shortestVisitNs);
    const text = `group ${name} ${isProved ? 'skipped' : 'may have skipped'} ${pluralize(skipped, 'record')}: its offsets moved forward while it had no members`;
    return [{ statement, state: isProved ? 'broken' : 'unknown', text }];
  };

  const describeRewind = (): Finding[] => {
    if (rewind === undefined) return [];
    const { partition, from, to } = rewind;
    // The comparison at the end reports an offset that is lower than before the change.
    if ((last.offsets.get(partition) ?? 0) < (first.offsets.get(partition) ?? 0)) return [];
    const text = `group ${name} is reading records again: its offset for ${partition} moved back from ${from} to ${to}`;
    return [{ statement, state: 'broken', text }];
  };

  return {
    add(now, askedNs) {
      // In a rebalance, a member's late commit can move an offset back a little. Kafka accepts a reset only
      // for an empty group.
      const wasEmpty = last.isSubscriber && !(last.hasMembers && now.hasMembers);
      let records = 0;
      for (const [partition, to] of now.offsets) {
        const from = last.offsets.get(partition) ?? to;
        records += Math.max(0, to - from);
        if (to < (wasEmpty ? from : (first.offsets.get(partition) ?? 0))) rewind ??= { partition, from, to };
      }
      if (records > 0 && !last.hasMembers && !now.hasMembers)
        jumps.push({ records, withinNs: askedNs - lastNs });
      [last, lastNs] = [now, askedNs];
    },
    conclude: () => [...describeJumps(), ...describeRewind()],
  };
}
