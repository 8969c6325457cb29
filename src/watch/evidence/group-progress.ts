/** Checks that the user's consumer groups work after the change as they did before it. */
import type { GroupState } from '../../kafka/group-states.ts';
import { sumLag } from '../../kafka/lag.ts';
import type { EpochOffset } from '../../kafka/partition-offsets.ts';
import { getTopic } from '../../kafka/partitions.ts';
import { formatDuration, pluralize } from '../../text/words.ts';
import type { Scene } from './scene.ts';

type Groups = ReadonlyMap<string, GroupState>;

/** Times are in ns since the run began. */
interface Progress {
  first: GroupState;
  /** The partitions that the group reads. It may have old offsets for others. */
  inUse: Set<string>;
  last: GroupState;
  lastNs: number;
  /** How often its offsets have advanced. */
  commits: number;
  /** The time of the sample before the one that showed the last commit. */
  committedAfterNs: number;
  longestPauseNs: number;
  /** Whether it had members in any sample. */
  wasJoined: boolean;
  /** An offset that went below its value before the change. */
  rewind?: { partition: string; offset: number };
}

export interface GroupProgress {
  add(groups: Groups, askedNs: number): void;
  /** The groups that worked before the change, and have shown no sign of life since this time. */
  findAwaited(sinceNs: number): string[];
  /** @param sinceNs when the change ended */
  conclude(sinceNs: number): void;
}

/** A group that commits less often is not awaited, unless it has members. */
const regularWithinNs = 20e9;
/** The marker at the end of a transaction takes an offset that consumers do not commit. */
const markerOffsets = 1;

/** @param groups as they were before the change */
export function trackGroupProgress(
  { clock, report, isAllowed }: Scene,
  groups: Groups,
  ends: ReadonlyMap<string, EpochOffset>,
): GroupProgress {
  const countUnread = ([partition, offset]: [string, number]) =>
    Math.max(0, sumLag([[partition, offset]], ends) - markerOffsets);
  const tracked = new Map<string, Progress>();
  for (const [name, first] of groups) {
    // People start and stop console consumers all the time.
    if (first.offsets.size === 0 || isAllowed(name) || name.startsWith('console-consumer-')) continue;
    const inUse = new Set([...first.offsets].filter((each) => countUnread(each) === 0).map(([key]) => key));
    const times = { lastNs: clock.now(), committedAfterNs: 0, longestPauseNs: 0 };
    tracked.set(name, { first, inUse, last: first, commits: 0, wasJoined: first.hasMembers, ...times });
  }

  const listJudged = ({ offsets }: GroupState) => [...offsets].filter(([key]) => !isAllowed(getTopic(key)));
  const getLag = ({ last, inUse, first }: Progress) =>
    listJudged(last)
      .filter(([key]) => inUse.has(key) || (first.hasMembers && !last.hasMembers))
      .reduce((sum, each) => sum + countUnread(each), 0);
  const isRegular = ({ commits, longestPauseNs }: Progress) =>
    commits > 1 && longestPauseNs < regularWithinNs;
  const hasLostMembers = ({ first, last }: Progress) => first.hasMembers && !last.hasMembers;
  /** A consumer that was killed stays a member until its session expires. */
  const isStuck = (group: Progress, sinceNs: number) =>
    (group.first.hasMembers || isRegular(group)) && group.committedAfterNs < sinceNs && getLag(group) > 0;

  return {
    add(groups, askedNs) {
      for (const [name, group] of tracked) {
        const now = groups.get(name);
        if (now === undefined) continue;
        const advanced = [...now.offsets].filter(
          ([key, offset]) => offset > (group.last.offsets.get(key) ?? offset),
        );
        for (const [partition] of advanced) group.inUse.add(partition);
        if (advanced.length > 0) {
          if (group.commits++ > 0)
            group.longestPauseNs = Math.max(group.longestPauseNs, group.lastNs - group.committedAfterNs);
          group.committedAfterNs = group.lastNs;
        }
        const rewound = listJudged(now).find(([key, offset]) => offset < (group.first.offsets.get(key) ?? 0));
        if (rewound !== undefined) group.rewind ??= { partition: rewound[0], offset: rewound[1] };
        Object.assign(group, { last: now, lastNs: askedNs, wasJoined: group.wasJoined || now.hasMembers });
      }
    },
    findAwaited: (sinceNs) =>
      [...tracked].flatMap(([name, group]) => (hasLostMembers(group) || isStuck(group, sinceNs) ? name : [])),
    conclude(sinceNs) {
      const statement = 'groups-resume';
      for (const [name, group] of tracked) {
        const { first, last, rewind } = group;
        const lag = getLag(group);
        const waiting = `${pluralize(lag, 'record')} waiting`;
        if (hasLostMembers(group)) {
          // A job that has finished looks the same as a dead consumer of a quiet topic.
          const text = `group ${name} had members and has none${lag > 0 ? `, with ${waiting}` : ''}`;
          report({ statement, state: lag > 0 ? 'broken' : 'noted', text });
        } else if (isStuck(group, sinceNs)) {
          const text = `group ${name} has not committed for ${formatDuration((clock.now() - sinceNs) / 1e6)} since the change, with ${waiting}`;
          report({ statement, state: isRegular(group) ? 'broken' : 'noted', text });
        } else if (group.commits === 1 && !group.wasJoined) {
          const reason = 'its offsets moved forward once without a member, as after a reset or with assign()';
          report({ statement, state: 'not-checked', text: `whether group ${name} skipped records`, reason });
        }
        // The comparison at the end finds an offset that is still lower.
        const was = rewind && first.offsets.get(rewind.partition)!;
        if (rewind !== undefined && (last.offsets.get(rewind.partition) ?? 0) >= was!) {
          const text = `group ${name} read records again: its offset of ${rewind.partition} went back from ${was} to ${rewind.offset}`;
          report({ statement, state: 'broken', text });
        }
      }
      report({ statement, state: 'proved', text: '' });
    },
  };
}
