import { sum } from 'd3-array';
import { waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { fetchGroupStates } from '../../../kafka/requests/group-states.ts';
import { sumLags } from '../../../kafka/requests/lag.ts';
import { logPositions } from '../../../kafka/requests/partition-offsets.ts';
import { fetchRetention } from '../../../kafka/requests/topic-limits.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import { emitLags } from '../../../kafka/workloads/observers/topic-states.ts';
import type { GroupState, Partition } from '../../../model/cluster/partitions.ts';
import { trackChanges } from '../../../model/history/changes.ts';
import type { Evidence } from '../evidence/index.ts';
import { isJudgedTopic, isRepartitionTopic, listNames } from '../names.ts';
import { type ConnectedContext, listTopics } from './context.ts';
import { trackExpiry } from './retention.ts';
import {
  encodeGroupStates,
  lookUpPastWrites,
  readOffsets,
  recordEnds,
  recordOpenTransactions,
} from './samples.ts';
import type { Snapshots } from './snapshots.ts';

/**
 * A sample has about 45 bytes for each partition, and 70 for each committed offset. These pauses keep each
 * below 20 KB/s.
 */
const pausesMs = { shortest: 500, perPartition: 2.5, perCommittedOffset: 5 };
/**
 * A group that is further behind than this was stuck before the change, or does not read that partition any
 * more.
 */
const inUseWithinMs = 300_000;
/** A new leader knows its high watermark only after its followers have fetched from it. */
const leadersAnswerWithinMs = 10_000;

/**
 * Returns when it has the offsets from before the change.
 * @param hasEpochs whether the brokers can say where a leader epoch ends
 */
export async function observeOffsets(
  context: ConnectedContext,
  snapshots: Snapshots,
  { truncation, traffic }: Pick<Evidence, 'truncation' | 'traffic'>,
  hasEpochs: boolean,
) {
  const { connections, clock, emit, signal, isAllowed } = context;
  const { latest } = snapshots;
  const { ends } = truncation;
  const fetchGroups = () => fetchGroupStates(connections, latest().brokers.values());
  const readStarts = (wanted: (partition: Partition) => boolean) =>
    readOffsets(context, latest(), wanted, () => logPositions.logStart);
  const keepsRecords = ({ topic }: Partition): boolean =>
    isJudgedTopic(topic, isAllowed) && !isRepartitionTopic(topic);

  emit(await lookUpPastWrites(context, latest()));
  const sampleEnds = recordEnds(context, latest, hasEpochs ? truncation.findSuspects : () => new Map());
  await sampleEnds();
  let groups: ReadonlyMap<string, GroupState> = await fetchGroups();
  const countOffsets = () => sum(groups.values(), ({ offsets }) => offsets.size + 1);
  // It is kept, because the check of retention asks for the pause once for each partition.
  let offsetCount = countOffsets();
  const getGroupPauseMs = (): number => pausesMs.perCommittedOffset * offsetCount;
  const getEndPauseMs = () => pausesMs.perPartition * latest().partitions.size;

  const retention = await fetchRetention(context, listTopics(latest()));
  const read = new Set(
    groups.values().flatMap(({ hasMembers, offsets }) => (hasMembers ? offsets.keys() : [])),
  );
  const toLimit = (value: number): number | null => (value < Infinity ? value : null);
  emit({
    kind: 'logs-before',
    starts: await readStarts(keepsRecords),
    recent: await readOffsets(
      context,
      latest(),
      ({ name }) => read.has(name),
      () => Date.now() - inUseWithinMs,
    ),
    retention: Array.from(retention, ([topic, { ms, bytes }]) => [topic, [toLimit(ms), toLimit(bytes)]]),
  });

  const unread = traffic.getUnread();
  const expiry = trackExpiry(context, retention, ends, getGroupPauseMs);
  const encodeGroups = encodeGroupStates();
  const findNewBoundaries = trackChanges<number>();
  const emitChangedLags = emitLags(emit);
  const sampleGroups = async (): Promise<void> => {
    const starts = await readStarts(({ name }) => unread.consumed.has(name));
    const askedNs = clock.now();
    groups = await fetchGroups();
    offsetCount = countOffsets();
    emit(encodeGroups(groups, starts, askedNs));
    emitChangedLags(sumLags(groups, ends));
    await expiry.refresh(latest(), unread.listAtRisk());
    const boundaries = starts.flatMap(([name]): [string, number][] => {
      const boundary = expiry.findBoundary(name);
      return boundary === undefined ? [] : [[name, boundary]];
    });
    emit({ kind: 'expiry', boundaries: findNewBoundaries(boundaries) });
  };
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

  const awaitTopics = async (options: WaitOptions): Promise<void> => {
    const haveLeadersAnswered = async () => {
      snapshots.hurry();
      await sampleEnds();
      return traffic.listUnanswered().every(({ leader }) => leader === null);
    };
    const findAwaited = async () => {
      await sampleEnds();
      // After a gap in their samples, groups would seem to have jumped.
      await sampleGroups();
      return traffic.findAwaitedWrites();
    };
    await awaitTraffic('new records', findAwaited, getEndPauseMs(), options);
    if (options.waitMs > 0) emit({ kind: 'awaited', what: 'writes' });
    const atMostMs = Math.min(options.waitMs, leadersAnswerWithinMs);
    await waitUntil(haveLeadersAnswered, { atMostMs, pollMs: 1_000, signal });
    emit({ kind: 'logs-after', starts: await readStarts(keepsRecords) });
  };

  const awaitGroups = async (options: WaitOptions): Promise<void> => {
    const sampleTransactions = recordOpenTransactions(context, latest, ends);
    const findAwaited = async () => {
      await sampleGroups();
      await sampleTransactions();
      return traffic.findAwaitedGroups();
    };
    await awaitTraffic('consumer groups', findAwaited, getGroupPauseMs(), options);
    await sampleEnds();
    await sampleGroups();
    if (options.waitMs === 0) return;
    await sampleTransactions();
    emit({ kind: 'awaited', what: 'groups' });
  };

  return {
    /** Returns when the signal has aborted, or `conclude` is called. */
    async follow(): Promise<void> {
      following = Promise.all([repeat(sampleEnds, getEndPauseMs), repeat(sampleGroups, getGroupPauseMs)]);
      await following;
    },
    getGroupPauseMs,
    /** @param waitMs how long the cluster may still need */
    async conclude(waitMs: number, say: Say): Promise<void> {
      concluding.abort();
      await following;
      await awaitTopics({ waitMs, say, signal });
      await awaitGroups({ waitMs, say, signal });
      const { boundaries, bySize } = await expiry.findLowered(latest(), unread.consumed);
      emit({ kind: 'lowered-retention', boundaries: [...boundaries], bySize: [...bySize] });
    },
  };
}

/**
 * Longer than the default session of a consumer (45 s), and than the time between two commits of Kafka
 * Connect (60 s).
 */
const resumesWithinMs = 90_000;
/** Shorter waits are not worth a message. */
const quietSamples = 3;

interface WaitOptions {
  /** How long the cluster may still need. */
  waitMs: number;
  say: Say;
  signal: AbortSignal;
}

/**
 * Waits until the user's producers or consumers have resumed after the change.
 * @param findAwaited takes a sample, and returns the names of all that has not resumed
 */
async function awaitTraffic(
  what: string,
  findAwaited: () => Promise<string[]>,
  pauseMs: number,
  { waitMs, say, signal }: WaitOptions,
): Promise<void> {
  let samples = 0;
  const hasResumed = async () => {
    const awaited = await findAwaited();
    if (awaited.length > 0 && ++samples === quietSamples) say(`waiting for ${what}: ${listNames(awaited)}`);
    return awaited.length === 0;
  };
  const pollMs = Math.min(5_000, Math.max(1_000, pauseMs));
  await waitUntil(hasResumed, { atMostMs: Math.min(waitMs, resumesWithinMs), pollMs, signal });
}
