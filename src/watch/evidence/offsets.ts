/** Samples the offsets of the user's partitions and consumer groups, and feeds the checks that depend on them. */
import { waitUntil } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { fetchGroupStates, type GroupState } from '../../kafka/group-states.ts';
import { sumLags } from '../../kafka/lag.ts';
import { listOffsets } from '../../kafka/partition-offsets.ts';
import type { Partition } from '../../kafka/partitions.ts';
import { fetchRetention } from '../../kafka/topic-limits.ts';
import { formatDuration } from '../../text/words.ts';
import { pause } from '../../workloads/observers/observation.ts';
import { emitLags } from '../../workloads/observers/topic-states.ts';
import { rememberContents } from './emptied-topics.ts';
import { trackGroupProgress } from './group-progress.ts';
import { trackExpiry } from './retention.ts';
import { type ConnectedScene, listNames, listTopics, type Offsets, type Snapshot } from './scene.ts';
import type { Snapshots } from './snapshots.ts';
import type { Truncation } from './truncation.ts';
import { trackUnreadRecords } from './unread-records.ts';

/** A sample has about 45 bytes for each partition, and 70 for each committed offset. These pauses keep each below 20 KB/s. */
const pausesMs = { shortest: 500, perPartition: 2.5, perCommittedOffset: 5 };
/** In a longer pause, somebody can stop a group, reset its offsets and start it again. */
const resetTakesMs = 10_000;
/** Longer than the default session of a consumer (45 s), and than the time between two commits of Kafka Connect (60 s). */
const groupsResumeWithinMs = 90_000;
/** A group that is further behind than this was stuck before the change, or does not read that partition any more. */
const inUseWithinMs = 300_000;
/** A new leader knows its high watermark only after its followers have fetched from it. */
const leadersAnswerWithinMs = 10_000;

export interface OffsetObserver {
  /** Returns when the scene has ended, or `conclude` is called. */
  follow(): Promise<void>;
  /** Groups that appear from now on are not judged. */
  noticeChange(): void;
  /** @param endedNs when the change ended @param waitMs how long the cluster may still need */
  conclude(endedNs: number, waitMs: number, say: Say): Promise<void>;
}

/** Returns when it has the offsets from before the change. */
export async function observeOffsets(
  scene: ConnectedScene,
  snapshots: Snapshots,
  truncation: Truncation,
): Promise<OffsetObserver> {
  const { connections, clock, emit, report, signal } = scene;
  const first = snapshots.latest();
  const { ends } = truncation;
  const fetchGroups = () => fetchGroupStates(connections, snapshots.latest().brokers.values());
  await truncation.sample(first);
  let groups: ReadonlyMap<string, GroupState> = await fetchGroups();
  const countOffsets = () => groups.values().reduce((sum, { offsets }) => sum + offsets.size + 1, 0);
  // It is kept, because the check of retention asks for the pause once for each committed offset.
  let offsetCount = countOffsets();
  const getGroupPauseMs = () => pausesMs.perCommittedOffset * offsetCount;
  const retention = await fetchRetention(scene, listTopics(first));
  const findEmptied = await rememberContents(scene, first, ends, retention);
  const progress = trackGroupProgress(scene, ends, await findRecentRecords(scene, first, groups));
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

  return {
    async follow() {
      following = Promise.all([
        repeat(
          () => truncation.sample(snapshots.latest()),
          () => pausesMs.perPartition * snapshots.latest().partitions.size,
        ),
        repeat(sampleGroups, getGroupPauseMs),
      ]);
      await following;
    },
    noticeChange() {
      isBeforeChange = false;
    },
    async conclude(endedNs, waitMs, say) {
      concluding.abort();
      await following;
      let unanswered: Partition[] = [];
      const haveLeadersAnswered = async () => {
        snapshots.hurry();
        unanswered = await truncation.sample(snapshots.latest());
        return unanswered.every(({ leader }) => leader === null);
      };
      await waitUntil(haveLeadersAnswered, {
        atMostMs: Math.min(waitMs, leadersAnswerWithinMs),
        pollMs: 1_000,
        signal,
      });
      const emptied = await findEmptied(snapshots.latest());
      for (const finding of emptied.findings) report(finding);
      truncation.conclude(snapshots.latest(), unanswered, emptied.topics);

      let samples = 0;
      const haveGroupsResumed = async () => {
        await sampleGroups();
        const awaited = progress.findAwaited(endedNs);
        if (awaited.length > 0 && ++samples === 3) say(`waiting for consumer groups: ${listNames(awaited)}`);
        return awaited.length === 0;
      };
      const pollMs = Math.min(5_000, Math.max(1_000, getGroupPauseMs()));
      await waitUntil(haveGroupsResumed, {
        atMostMs: Math.min(waitMs, groupsResumeWithinMs),
        pollMs,
        signal,
      });
      await unread.conclude(snapshots.latest());
      if (getGroupPauseMs() > resetTakesMs)
        report({
          statement: 'groups-resume',
          state: 'not-checked',
          text: 'whether the offsets of a group were reset during the change',
          reason: `the cluster has so many committed offsets that they are polled only every ${formatDuration(getGroupPauseMs())}`,
        });
      if (waitMs > 0) return progress.conclude(endedNs);
      const reason = 'the cluster is not healthy, so consumers may be unable to resume';
      report({ statement: 'groups-resume', state: 'not-checked', text: 'your consumer groups', reason });
    },
  };
}

/** Finds the first record of the last minutes, in each partition that a group with members has offsets for. */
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
