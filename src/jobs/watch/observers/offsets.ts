/**
 * Samples the offsets of the user's partitions and consumer groups, and feeds the checks that depend on them.
 */

import { sum } from 'd3-array';
import { waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { fetchGroupStates } from '../../../kafka/requests/group-states.ts';
import { sumLags } from '../../../kafka/requests/lag.ts';
import { listOffsets } from '../../../kafka/requests/partition-offsets.ts';
import { fetchRetention } from '../../../kafka/requests/topic-limits.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { emitLags } from '../../../kafka/workloads/observers/topic-states.ts';
import type { GroupState, Offsets, Partition } from '../../../model/cluster/partitions.ts';
import { isOwn } from '../../../model/cluster/partitions.ts';
import { rememberContents } from '../evidence/emptied-topics.ts';
import type { Finding } from '../evidence/finding.ts';
import { trackGroupProgress } from '../evidence/group-progress.ts';
import { followOpenTransactions } from '../evidence/open-transactions.ts';
import type { Restrictions } from '../evidence/restrictions.ts';
import { trackExpiry } from '../evidence/retention.ts';
import { type ChangeTimes, type ConnectedScene, listTopics, type Snapshot } from '../evidence/scene.ts';
import type { Truncation } from '../evidence/truncation.ts';
import { trackUnreadRecords } from '../evidence/unread-records.ts';
import { lookUpPastWrites } from '../evidence/write-pattern.ts';
import { trackWriteProgress } from '../evidence/write-progress.ts';
import { awaitTraffic, type Patience } from './await-traffic.ts';
import type { Snapshots } from './snapshots.ts';

/**
 * A sample has about 45 bytes for each partition, and 70 for each committed offset. These pauses keep each
 * below 20 KB/s.
 */
const pausesMs = { shortest: 500, perPartition: 2.5, perCommittedOffset: 5 };
/** In a longer pause, somebody can stop a group, reset its offsets and start it again. */
const resetTakesMs = 10_000;
/**
 * A group that is further behind than this was stuck before the change, or does not read that partition any
 * more.
 */
const inUseWithinMs = 300_000;
/** A new leader knows its high watermark only after its followers have fetched from it. */
const leadersAnswerWithinMs = 10_000;

export interface OffsetObserver {
  /** Returns when the scene has ended, or `conclude` is called. */
  follow(): Promise<void>;
  /** Groups that appear from now on are not judged. */
  noticeChange(): void;
  /** @param waitMs how long the cluster may still need */
  conclude(change: ChangeTimes, waitMs: number, say: Say): Promise<void>;
}

/** Returns when it has the offsets from before the change. */
export async function observeOffsets(
  scene: ConnectedScene,
  snapshots: Snapshots,
  truncation: Truncation,
  restrictions: Restrictions,
): Promise<OffsetObserver> {
  const { connections, clock, emit, report, signal, isAllowed } = scene;
  const first = snapshots.latest();
  const { ends } = truncation;
  const fetchGroups = () => fetchGroupStates(connections, snapshots.latest().brokers.values());
  const ofUser = [...first.partitions.values()].filter(
    ({ topic, isInternal }) => !isInternal && !isOwn(topic) && !isAllowed(topic),
  );
  const past = await lookUpPastWrites(scene, first, ofUser);
  const writes = trackWriteProgress(scene, ofUser, ends, past, restrictions);
  const getEndPauseMs = () => pausesMs.perPartition * snapshots.latest().partitions.size;
  let unanswered: Partition[] = [];
  const sampleEnds = async () => {
    unanswered = await truncation.sample(snapshots.latest());
    writes.add(snapshots.latest(), unanswered);
  };
  await sampleEnds();
  let groups: ReadonlyMap<string, GroupState> = await fetchGroups();
  const countOffsets = () => sum(groups.values(), ({ offsets }) => offsets.size + 1);
  // It is kept, because the check of retention asks for the pause once for each committed offset.
  let offsetCount = countOffsets();
  const getGroupPauseMs = () => pausesMs.perCommittedOffset * offsetCount;
  const retention = await fetchRetention(scene, listTopics(first));
  const findEmptied = await rememberContents(scene, first, ends, retention);
  const progress = trackGroupProgress(
    scene,
    ends,
    await findRecentRecords(scene, first, groups),
    restrictions,
  );
  const unread = trackUnreadRecords(scene, trackExpiry(scene, retention, ends, getGroupPauseMs), ends);
  const emitChangedLags = emitLags(emit);

  let isBeforeChange = true;
  const sampleGroups = () =>
    unread.sample(snapshots.latest(), async () => {
      const askedNs = clock.now();
      groups = await fetchGroups();
      offsetCount = countOffsets();
      progress.add(groups, askedNs, isBeforeChange);
      emitChangedLags(sumLags(groups, ends));
      return groups;
    });
  // The first sample finds the partitions that groups read, and the second one their log start offsets.
  await sampleGroups();
  await sampleGroups();

  const concluding = new AbortController();
  const end = AbortSignal.any([signal, concluding.signal]);
  const repeat = async (sample: () => Promise<unknown>, getPauseMs: () => number) => {
    for (;;) {
      await pause(Math.max(pausesMs.shortest, getPauseMs()), end);
      if (end.aborted) return;
      await sample();
    }
  };
  let following: Promise<unknown> | undefined;

  const concludeTopics = async (change: ChangeTimes, patience: Patience) => {
    const haveLeadersAnswered = async () => {
      snapshots.hurry();
      await sampleEnds();
      return unanswered.every(({ leader }) => leader === null);
    };
    const findAwaited = async () => {
      await sampleEnds();
      // After a gap in their samples, groups would seem to have jumped.
      await sampleGroups();
      return writes.findAwaited(change);
    };
    await awaitTraffic('new records', findAwaited, getEndPauseMs(), patience);
    if (patience.waitMs > 0) writes.conclude(change);
    const atMostMs = Math.min(patience.waitMs, leadersAnswerWithinMs);
    await waitUntil(haveLeadersAnswered, { atMostMs, pollMs: 1_000, signal });
    const emptied = await findEmptied(snapshots.latest());
    for (const finding of emptied.findings) report(finding);
    return emptied.topics;
  };

  const concludeGroups = async ({ endedNs }: ChangeTimes, patience: Patience) => {
    const readBacklog = followOpenTransactions(scene, ends);
    const findAwaited = async () => {
      await sampleGroups();
      return progress.findAwaited(endedNs, await readBacklog(snapshots.latest()));
    };
    await awaitTraffic('consumer groups', findAwaited, getGroupPauseMs(), patience);
    await sampleEnds();
    await sampleGroups();
    if (patience.waitMs > 0) progress.conclude(endedNs, await readBacklog(snapshots.latest()));
    await unread.conclude(snapshots.latest());
  };

  return {
    async follow() {
      following = Promise.all([repeat(sampleEnds, getEndPauseMs), repeat(sampleGroups, getGroupPauseMs)]);
      await following;
    },
    noticeChange() {
      isBeforeChange = false;
    },
    async conclude(change, waitMs, say) {
      concluding.abort();
      await following;
      const emptied = await concludeTopics(change, { waitMs, say, signal });
      await concludeGroups(change, { waitMs, say, signal });
      truncation.conclude(snapshots.latest(), unanswered, emptied);
      for (const finding of listUnchecked(waitMs > 0, getGroupPauseMs())) report(finding);
    },
  };
}

function* listUnchecked(isHealthy: boolean, groupPauseMs: number): Generator<Finding> {
  const state = 'not-checked';
  if (groupPauseMs > resetTakesMs)
    yield {
      statement: 'groups-resume',
      state,
      text: 'whether the offsets of a group were reset during the change',
      reason: `the cluster has so many committed offsets that they are polled only every ${formatDuration(groupPauseMs)}`,
    };
  if (isHealthy) return;
  const reason = 'the cluster is not healthy, so clients may be unable to resume';
  yield { statement: 'writes-resume', state, text: 'your producers', reason };
  yield { statement: 'groups-resume', state, text: 'your consumer groups', reason };
}

/**
 * Finds the first record of the last minutes, in each partition that a group with members has offsets for.
 */
function findRecentRecords(
  { connections }: ConnectedScene,
  { brokers, partitions }: Snapshot,
  groups: ReadonlyMap<string, GroupState>,
): Promise<Offsets> {
  const read = new Set(
    groups.values().flatMap(({ hasMembers, offsets }) => (hasMembers ? offsets.keys() : [])),
  );
  const wanted = partitions.values().filter(({ name }) => read.has(name));
  return listOffsets({ connections, brokers }, wanted, () => Date.now() - inUseWithinMs);
}
