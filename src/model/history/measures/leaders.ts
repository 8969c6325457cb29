/** Follows the leaders of partitions. Leadership is read every 100 ms: shorter changes are missed. */
import type { Entry, EventOf } from '../entry.ts';

export type Leadership = EventOf<'leadership'>;

export function trackLeaders() {
  const latest = new Map<number, Leadership>();
  /** The latest leadership with a leader: a period without one is no change of leader. */
  const latestWithLeader = new Map<number, Leadership>();
  return {
    /** @returns undefined if the entry does not continue what is known of a partition */
    add(entry: Entry) {
      if (entry.type !== 'event' || entry.kind !== 'leadership') return undefined;
      const { partition, leader, leaderEpoch } = entry;
      const [before, led] = [latest.get(partition), latestWithLeader.get(partition)];
      latest.set(partition, entry);
      if (leader !== null && (led === undefined || leaderEpoch >= led.leaderEpoch)) {
        latestWithLeader.set(partition, entry);
      }
      if (before === undefined) return undefined;
      const isNewLeader =
        led !== undefined && leader !== null && leader !== led.leader && leaderEpoch > led.leaderEpoch;
      /** The leader that another one replaced in a higher epoch. */
      return { before, now: entry, replacedLeader: isNewLeader ? led.leader : null };
    },
    isKnown: () => latest.size > 0,
  };
}
