/** Checks that the user's consumer groups work after the change as they did before it. */
import type { GroupState } from '../../kafka/group-states.ts';
import { sumLag } from '../../kafka/lag.ts';
import type { EpochOffset } from '../../kafka/partition-offsets.ts';
import { getTopic } from '../../kafka/partitions.ts';
import { formatDuration, pluralize } from '../../text/words.ts';
import { type OffsetResets, trackOffsetResets } from './offset-resets.ts';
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
  /** In how many of the latest samples no coordinator listed it. */
  missed: number;
  resets: OffsetResets;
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
/** A group that is missing for longer was deleted, which the comparison at the end reports. */
const mostMissedSamples = 2;

/** @param groups as they were before the change */
export function trackGroupProgress(
  { clock, report, isAllowed }: Scene,
  groups: Groups,
  ends: ReadonlyMap<string, EpochOffset>,
): GroupProgress {
  const countUnread = ([partition, offset]: [string, number]) =>
    Math.max(0, sumLag([[partition, offset]], ends) - markerOffsets);
  const tracked = new Map<string, Progress>();
  const withoutAllowed = (group: GroupState): GroupState => ({
    ...group,
    offsets: new Map(group.offsets.entries().filter(([partition]) => !isAllowed(getTopic(partition)))),
  });
  for (const [name, group] of groups) {
    const first = withoutAllowed(group);
    // People start and stop console consumers all the time.
    if (first.offsets.size === 0 || isAllowed(name) || name.startsWith('console-consumer-')) continue;
    const inUse = new Set([...first.offsets].filter((each) => countUnread(each) === 0).map(([key]) => key));
    const times = { lastNs: clock.now(), committedAfterNs: 0, longestPauseNs: 0 };
    const resets = trackOffsetResets(name, first, clock.now());
    tracked.set(name, { first, inUse, last: first, commits: 0, missed: 0, resets, ...times });
  }

  const listExisting = () => [...tracked].filter(([, { missed }]) => missed <= mostMissedSamples);
  const getLag = ({ last, inUse, first }: Progress) =>
    [...last.offsets]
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
        group.missed = groups.has(name) ? 0 : group.missed + 1;
        if (group.missed > 0) continue;
        const now = withoutAllowed(groups.get(name)!);
        const advanced = [...now.offsets].filter(
          ([key, offset]) => offset > (group.last.offsets.get(key) ?? offset),
        );
        for (const [partition] of advanced) group.inUse.add(partition);
        if (advanced.length > 0) {
          if (group.commits++ > 0)
            group.longestPauseNs = Math.max(group.longestPauseNs, group.lastNs - group.committedAfterNs);
          group.committedAfterNs = group.lastNs;
        }
        group.resets.add(now, askedNs);
        Object.assign(group, { last: now, lastNs: askedNs });
      }
    },
    findAwaited: (sinceNs) =>
      listExisting().flatMap(([name, group]) =>
        hasLostMembers(group) || isStuck(group, sinceNs) ? name : [],
      ),
    conclude(sinceNs) {
      const statement = 'groups-resume';
      for (const [name, group] of listExisting()) {
        const lag = getLag(group);
        const waiting = `${pluralize(lag, 'record')} waiting`;
        if (hasLostMembers(group)) {
          // A job that has finished looks the same as a dead consumer of a quiet topic.
          const text = `group ${name} had members and has none${lag > 0 ? `, with ${waiting}` : ''}`;
          report({ statement, state: lag > 0 ? 'broken' : 'noted', text });
        } else if (isStuck(group, sinceNs)) {
          const text = `group ${name} has not committed for ${formatDuration((clock.now() - sinceNs) / 1e6)} since the change, with ${waiting}`;
          report({ statement, state: isRegular(group) ? 'broken' : 'noted', text });
        }
        for (const finding of group.resets.conclude()) report(finding);
      }
      report({ statement, state: 'proved', text: '' });
    },
  };
}
