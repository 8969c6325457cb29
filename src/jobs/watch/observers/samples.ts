/** The requests for offsets, and the events that store their responses. */

import { findEpochEnds, listOffsets, logPositions } from '../../../kafka/requests/partition-offsets.ts';
import {
  type GroupState,
  isOwn,
  isSameTopic,
  type Offsets,
  type Partition,
} from '../../../model/cluster/partitions.ts';
import { trackChanges } from '../../../model/history/changes.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { StoredGroup, StoredOffset } from '../events.ts';
import type { Truncation } from '../evidence/truncation.ts';
import { oldAgesS, recentAgesS } from '../evidence/write-pattern.ts';
import { isWrittenByUser } from '../names.ts';
import type { ConnectedContext, Snapshot } from './context.ts';

export async function readOffsets(
  { connections }: ConnectedContext,
  { brokers, partitions }: Snapshot,
  isWanted: (partition: Partition) => boolean,
  getPosition: () => number,
  isolation?: 'read_committed',
): Promise<[name: string, offset: number][]> {
  const wanted = partitions.values().filter(isWanted);
  const found = await listOffsets({ connections, brokers }, wanted, getPosition, isolation);
  return Array.from(found, ([name, { offset }]) => [name, offset]);
}

const toStored = (offsets: Offsets): [string, StoredOffset][] =>
  Array.from(offsets, ([name, { offset, leaderEpoch }]) => [name, [offset, leaderEpoch]]);

/** @returns a function that reads all high watermarks */
export function recordEnds(
  { connections, emit }: ConnectedContext,
  getSnapshot: () => Snapshot,
  findSuspects: Truncation['findSuspects'],
): () => Promise<void> {
  const findChanges = trackChanges<StoredOffset>();
  return async () => {
    const { brokers, partitions } = getSnapshot();
    const leaders = { connections, brokers };
    const wanted = partitions.values().filter(({ topic }) => !isOwn(topic));
    const ends = await listOffsets(leaders, wanted, () => logPositions.highWatermark);
    const suspects = findSuspects({ partitions }, ends);
    const epochEnds = await findEpochEnds(leaders, suspects.keys(), (each) => suspects.get(each)!);
    // The offsets of a topic that was deleted meanwhile say nothing about a new one with its name.
    const isCurrent = ([name]: [string, StoredOffset]): boolean =>
      isSameTopic(partitions.get(name)!.topicId, getSnapshot().partitions.get(name)?.topicId ?? 'deleted');
    emit({
      kind: 'log-ends',
      ends: findChanges(toStored(ends).filter(isCurrent)),
      epochEnds: toStored(epochEnds),
    });
  };
}

/** Looks up when the partitions with recent records were written, from the oldest time to the newest. */
export async function lookUpPastWrites(
  { connections, clock, isAllowed }: ConnectedContext,
  { brokers, partitions }: Snapshot,
): Promise<BodyOf<'past-writes'>> {
  const [wallMs, nowMs] = [Date.now(), Math.round(clock.now() / 1e6)];
  const lookUp = (wanted: readonly Partition[], ageS: number) =>
    listOffsets({ connections, brokers }, wanted, () => wallMs - ageS * 1_000);
  const ofUser = [...partitions.values()].filter((each) => isWrittenByUser(each, isAllowed));
  const recent = await lookUp(ofUser, recentAgesS[0]!);
  const active = ofUser.filter(({ name }) => (recent.get(name)?.offset ?? -1) >= 0);
  const foundMs = active.map(({ name }): [string, (number | null)[]] => [name, []]);
  const agesS = [...oldAgesS, ...recentAgesS];
  for (const ageS of agesS) {
    const found = await lookUp(active, ageS);
    for (const [name, times] of foundMs) {
      const timestampMs = found.get(name)?.timestampMs;
      times.push(timestampMs === undefined ? null : nowMs + Math.min(0, timestampMs - wallMs));
    }
  }
  return { kind: 'past-writes', askedMs: agesS.map((ageS) => nowMs - ageS * 1_000), foundMs };
}

export function encodeGroupStates(): (
  groups: ReadonlyMap<string, GroupState>,
  starts: [name: string, offset: number][],
  askedNs: number,
) => BodyOf<'group-states'> {
  const ofGroups = trackChanges<StoredGroup>();
  const ofCommits = trackChanges<number>();
  const ofStarts = trackChanges<number>();
  return (groups, starts, askedNs) => ({
    kind: 'group-states',
    askedNs,
    groups: ofGroups(
      groups
        .entries()
        .map(([name, { offsets: _, caughtUp, ...flags }]) => [
          name,
          { ...flags, ...(caughtUp && { caughtUp: [...caughtUp] }) },
        ]),
    ),
    commits: ofCommits(
      groups
        .entries()
        .flatMap(([group, { offsets }]) =>
          offsets.entries().map(([name, offset]) => [`${name} ${group}`, offset] as const),
        ),
    ),
    starts: ofStarts(starts),
  });
}

/**
 * A consumer with read_committed cannot read past an open transaction.
 * @returns a function that looks which of those that began below the present ends are still open
 */
export function recordOpenTransactions(
  context: ConnectedContext,
  getSnapshot: () => Snapshot,
  latestEnds: Offsets,
): () => Promise<void> {
  const unsettled = new Map(latestEnds);
  const open = new Map<string, number>();
  return async () => {
    const isUnsettled = ({ name }: Partition): boolean => unsettled.has(name);
    const stable = await readOffsets(
      context,
      getSnapshot(),
      isUnsettled,
      () => logPositions.highWatermark,
      'read_committed',
    );
    for (const [name, offset] of stable) {
      if (offset < unsettled.get(name)!.offset) open.set(name, offset);
      else for (const each of [open, unsettled]) each.delete(name);
    }
    context.emit({ kind: 'open-transactions', starts: [...open] });
  };
}
