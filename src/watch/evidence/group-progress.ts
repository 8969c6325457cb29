/** Checks that the user's consumer groups work after the change as they did before it. */
import type { Finding } from '../../history/entry.ts';
import type { GroupState } from '../../kafka/group-states.ts';
import { getTopic } from '../../kafka/partitions.ts';
import { formatDuration, pluralize } from '../../text/words.ts';
import { type OffsetResets, trackOffsetResets } from './offset-resets.ts';
import type { Offsets, Scene } from './scene.ts';

type Groups = ReadonlyMap<string, GroupState>;

/** Times are in ns since the run began. */
interface Progress {
  first: GroupState;
  /** The partitions that the group reads. It may have old offsets for others, or have been stuck for long. */
  inUse: Set<string>;
  last: GroupState;
  lastNs: number;
  /** The time of the sample before the one that showed the last commit; undefined if none was seen. */
  committedAfterNs?: number;
  /** The shortest time between two commits. */
  intervalNs: number;
  /** In how many of the latest samples no coordinator listed it. */
  missed: number;
  resets: OffsetResets;
}

export interface GroupProgress {
  /** @param isBeforeChange whether to follow groups that are new in this sample */
  add(groups: Groups, askedNs: number, isBeforeChange: boolean): void;
  /** The groups that worked before the change, and have shown no sign of life since this time. */
  findAwaited(sinceNs: number): string[];
  /** @param sinceNs when the change ended */
  conclude(sinceNs: number): void;
}

/** A group without members is only awaited if it commits more often than this. */
const regularWithinNs = 20e9;
/** The marker at the end of a transaction takes an offset that consumers do not commit. */
const markerOffsets = 1;
/** A group that is missing for longer was deleted, which the comparison at the end reports. */
const mostMissedSamples = 2;

/** @param recent by partition name, the first record of the last minutes before the change; a group that has reached it is in use */
export function trackGroupProgress(
  { clock, report, isAllowed }: Scene,
  ends: Offsets,
  recent: Offsets,
): GroupProgress {
  const tracked = new Map<string, Progress>();
  const countUnread = ([partition, offset]: [string, number]) =>
    Math.max(0, (ends.get(partition)?.offset ?? 0) - offset - markerOffsets);
  const withoutAllowed = (group: GroupState): GroupState => ({
    ...group,
    offsets: new Map(group.offsets.entries().filter(([partition]) => !isAllowed(getTopic(partition)))),
  });

  const begin = (name: string, first: GroupState, askedNs: number): Progress => {
    const isCurrent = ([partition, offset]: [string, number]) => {
      const firstRecent = recent.get(partition)?.offset ?? -1;
      return countUnread([partition, offset]) === 0 || (firstRecent >= 0 && offset > firstRecent);
    };
    const inUse = new Set([...first.offsets].filter(isCurrent).map(([partition]) => partition));
    const resets = trackOffsetResets(name, first, askedNs);
    return { first, inUse, last: first, lastNs: askedNs, intervalNs: Infinity, missed: 0, resets };
  };

  const update = (group: Progress, now: GroupState, askedNs: number) => {
    const advanced = [...now.offsets].filter(
      ([key, offset]) => offset > (group.last.offsets.get(key) ?? offset),
    );
    for (const [partition] of advanced) group.inUse.add(partition);
    if (advanced.length > 0) {
      group.intervalNs = Math.min(group.intervalNs, group.lastNs - (group.committedAfterNs ?? -Infinity));
      group.committedAfterNs = group.lastNs;
    }
    group.resets.add(now, askedNs);
    Object.assign(group, { last: now, lastNs: askedNs });
  };

  const listExisting = () => [...tracked].filter(([, { missed }]) => missed <= mostMissedSamples);
  const hasLostMembers = ({ first, last }: Progress) => first.hasMembers && !last.hasMembers;
  const getLag = (group: Progress) =>
    [...group.last.offsets]
      .filter(([partition]) => group.inUse.has(partition))
      .reduce((sum, each) => sum + countUnread(each), 0);
  /** A consumer that was killed stays a member until its session expires. */
  const isStuck = (group: Progress, sinceNs: number) =>
    (group.first.hasMembers || group.intervalNs < regularWithinNs) &&
    (group.committedAfterNs ?? -Infinity) < sinceNs &&
    getLag(group) > 0;

  const judge = (
    name: string,
    group: Progress,
    sinceNs: number,
  ): Pick<Finding, 'state' | 'text'> | undefined => {
    const lag = getLag(group);
    const waiting = `${pluralize(lag, 'record')} waiting`;
    if (hasLostMembers(group)) {
      // A job that has finished looks the same as a dead consumer of a quiet topic.
      const text = `group ${name} lost all of its members`;
      return lag > 0 ? { state: 'broken', text: `${text}, with ${waiting}` } : { state: 'noted', text };
    }
    if (!isStuck(group, sinceNs)) return undefined;
    const silentNs = clock.now() - sinceNs;
    const text = `group ${name} has not committed in the ${formatDuration(silentNs / 1e6)} since the change, with ${waiting}`;
    if (silentNs > 3 * group.intervalNs) return { state: 'broken', text };
    return {
      state: 'unknown',
      text: `${text}; if such long pauses between commits are normal for this group, pass its name to --allow`,
    };
  };

  return {
    add(groups, askedNs, isBeforeChange) {
      for (const [name, group] of tracked) {
        group.missed = groups.has(name) ? 0 : group.missed + 1;
        if (group.missed === 0) update(group, withoutAllowed(groups.get(name)!), askedNs);
      }
      for (const [name, group] of isBeforeChange ? groups : []) {
        if (tracked.has(name) || isAllowed(name)) continue;
        const first = withoutAllowed(group);
        if (first.offsets.size > 0) tracked.set(name, begin(name, first, askedNs));
      }
    },
    findAwaited: (sinceNs) =>
      listExisting().flatMap(([name, group]) =>
        hasLostMembers(group) || isStuck(group, sinceNs) ? name : [],
      ),
    conclude(sinceNs) {
      const statement = 'groups-resume';
      for (const [name, group] of listExisting()) {
        const finding = judge(name, group, sinceNs);
        if (finding !== undefined) report({ statement, ...finding });
        for (const each of group.resets.conclude()) report(each);
      }
      report({ statement, state: 'proved', text: '' });
    },
  };
}
