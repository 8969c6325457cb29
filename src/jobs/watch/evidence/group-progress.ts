/** Checks that the user's consumer groups and share groups work after the change as they did before it. */

import { type GroupState, getTopic, type Offsets } from '../../../model/cluster/partitions.ts';
import type { EvidenceContext } from './context.ts';
import { notChecked } from './finding.ts';
import { blameRestriction, judgeCommits, judgeLostMembers } from './judge-group.ts';
import type { Restrictions, Traffic } from './restrictions.ts';
import { type Backlog, TrackedGroup } from './tracked-group.ts';

export interface GroupProgress {
  /** @param isBeforeChange whether to follow groups that are new in this sample */
  add(groups: ReadonlyMap<string, GroupState>, askedNs: number, isBeforeChange: boolean): void;
  /** The groups that worked before the change, and have not resumed on all partitions since this time. */
  findAwaited(sinceNs: number, backlog: Backlog): string[];
  /** @param sinceNs when the change ended */
  conclude(sinceNs: number, backlog: Backlog): void;
  /** Each group with each topic that it reads. */
  listTraffic(): Traffic[];
}

/**
 * @param recent by partition name, the first record of the last minutes before the change; a group that has
 *   reached it is in use
 */
export function trackGroupProgress(
  { clock, report, isAllowed }: EvidenceContext,
  ends: Offsets,
  recent: ReadonlyMap<string, number>,
  restrictions: Restrictions,
): GroupProgress {
  const tracked = new Map<string, TrackedGroup>();
  const withoutAllowed = (group: GroupState): GroupState => ({
    ...group,
    offsets: new Map(group.offsets.entries().filter(([partition]) => !isAllowed(getTopic(partition)))),
  });
  // The comparison at the end reports a deleted consumer group.
  const listExisting = () => [...tracked.values()].filter(({ isDeleted }) => !isDeleted);

  return {
    add(groups, askedNs, isBeforeChange) {
      for (const [name, group] of tracked) {
        const state = groups.get(name);
        group.add(state && withoutAllowed(state), askedNs, isBeforeChange);
      }
      for (const [name, group] of isBeforeChange ? groups : []) {
        if (tracked.has(name) || isAllowed(name)) continue;
        const first = withoutAllowed(group);
        if (first.offsets.size > 0 || (group.hasMembers && group.offsets.size === 0))
          tracked.set(name, new TrackedGroup(name, first, askedNs, { ends, recent }));
      }
    },
    listTraffic: () =>
      [...tracked.values()].flatMap(({ name, last }) =>
        Array.from(new Set(last.offsets.keys().map(getTopic)), (topic) => ({ topic, group: name })),
      ),
    findAwaited: (sinceNs, backlog) =>
      listExisting()
        .filter((group) => group.hasLostMembers || group.findStuck(sinceNs, backlog).length > 0)
        .map(({ name }) => name),
    conclude(sinceNs, backlog) {
      const statement = 'groups-resume';
      for (const group of listExisting()) {
        const judgement = group.hasLostMembers
          ? judgeLostMembers(group)
          : judgeCommits(group, backlog, { sinceNs, nowNs: clock.now() });
        if (judgement !== undefined)
          report({ statement, group: group.name, ...blameRestriction(judgement, group, restrictions) });
        for (const each of group.resets.conclude()) report({ ...each, group: group.name });
      }
      for (const { name, last, isDeleted } of tracked.values().filter(({ last }) => last.isShareGroup)) {
        const text = `share group ${name}`;
        const reason = 'the brokers report no offsets for it; that needs Kafka 4.2 or newer';
        if (isDeleted) report({ statement, state: 'broken', text: `${text} no longer exists` });
        else if (last.offsets.size === 0) report(notChecked(statement, text, reason));
      }
      report({ statement, state: 'proved', text: '' });
    },
  };
}
