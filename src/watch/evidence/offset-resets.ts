/** Finds committed offsets that somebody has reset during the change. At the end, such a group can look as if nothing had happened. */
import type { Finding } from '../../history/entry.ts';
import type { GroupState } from '../../kafka/group-states.ts';
import { pluralize } from '../../text/words.ts';

/** In this time, no consumer can join its group, read, commit and leave again. */
const shortestVisitNs = 3e9;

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
  const statement = 'groups-resume';

  const describeJump = ({ records, withinNs }: (typeof jumps)[number]): Finding => {
    if (!last.isSubscriber) {
      const reason =
        'its offsets moved forward once without a member, as they do after a reset, but also with assign()';
      return { statement, state: 'not-checked', text: `whether group ${name} skipped records`, reason };
    }
    const isProved = withinNs < shortestVisitNs;
    const text = `group ${name} ${isProved ? 'skipped' : 'may have skipped'} ${pluralize(records, 'record')}: its offsets moved forward while it had no members`;
    return { statement, state: isProved ? 'broken' : 'unknown', text };
  };

  return {
    add(now, askedNs) {
      let records = 0;
      for (const [partition, to] of now.offsets) {
        records += Math.max(0, to - (last.offsets.get(partition) ?? to));
        const from = first.offsets.get(partition) ?? 0;
        if (to < from) rewind ??= { partition, from, to };
      }
      if (records > 0 && !last.hasMembers && !now.hasMembers)
        jumps.push({ records, withinNs: askedNs - lastNs });
      [last, lastNs] = [now, askedNs];
    },
    conclude() {
      // A consumer that uses assign() commits again and again.
      const findings = jumps.length === 1 ? [describeJump(jumps[0]!)] : [];
      // The comparison at the end finds an offset that is still lower.
      if (rewind === undefined || (last.offsets.get(rewind.partition) ?? 0) < rewind.from) return findings;
      const text = `group ${name} read records again: its offset of ${rewind.partition} went back from ${rewind.from} to ${rewind.to}`;
      return [...findings, { statement, state: 'broken', text }];
    },
  };
}
