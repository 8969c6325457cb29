/**
 * One model of how far a service has come: for each partition that it reads, what was written, fetched,
 * processed and committed over time, and for each of its groups, when it rebalanced. Retry topics and second
 * groups are just more of these.
 */
import type { GroupProtocol } from '../../../model/cluster/wire.ts';
import { type GroupHistory, type Interruption, observationLagNs } from '../measure/group-history.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import { getTopic, type WireHistory } from '../measure/wire-history.ts';

/** As in Kafka, the offset is that of the next record. */
export interface Point {
  atNs: number;
  offset: number;
}

/** In order of time. It is empty if nothing was recorded. */
export type Line = readonly Point[];

/** A group that reads a topic. It may also assign the partitions itself, and only commit. */
export interface Reader {
  group: string;
  /** Missing if it has no members. */
  protocol: GroupProtocol | undefined;
  /** Whether it was seen since an instance last ended. Some services invent a group at each start. */
  isAlive: boolean;
  /** What the coordinator has stored. */
  committed: Line;
  /** The commits of the service that were accepted. */
  ownCommits: Line;
  /** Those that were rejected, or had no response. */
  failedCommits: Line;
  /** What the coordinator answered when the service asked where to resume. */
  told: Line;
}

export interface PartitionProgress {
  source: string;
  /** Only for the partitions of the inputs. */
  written: Line;
  /** Without the fetches of groups that never commit, if another group does. */
  fetched: Line;
  /** Only for the partitions of the inputs. It goes back when inputs come out again. */
  processed: Line;
  readers: Reader[];
}

export interface GroupProgress {
  id: string;
  /** When each rebalance was complete. */
  rebalancesNs: number[];
}

export interface ServiceProgress
  extends Pick<GroupHistory, 'interruptions' | 'caughtUp' | 'oldWork' | 'untilNs'> {
  partitions: PartitionProgress[];
  /** The groups that have members. */
  groups: GroupProgress[];
  /** If not, only the group that reads the inputs is known, and nothing that was fetched. */
  hasRequests: boolean;
  /** Whether the service has committed offsets, and all of them in transactions. */
  hasTransactionalCommits: boolean;
}

type ProgressEvidence = GroupHistory & { wire: WireHistory | undefined; inputs: readonly JudgedInput[] };

/** @returns -1 if the line has no point until then */
export const findHighest = (line: Line, untilNs = Infinity): number =>
  line.reduce((highest, { atNs, offset }) => (atNs <= untilNs ? Math.max(highest, offset) : highest), -1);

/** The first point that is beyond the offset. */
export const findPast = (line: Line, offset: number): Point | undefined =>
  line.find((point) => point.offset > offset);

/** The committed offset at that time; -1 if there was none. It can be lower than an earlier one. */
export const findCommitted = (commits: Line, untilNs: number): number =>
  commits.findLast(({ atNs }) => atNs < untilNs)?.offset ?? -1;

/** A frozen instance keeps its records, and continues where it was. */
export const listEndings = ({ interruptions }: ServiceProgress): Interruption[] =>
  interruptions.filter(({ by }) => by !== 'SIGSTOP');

/** The lines of a partition that the service has never touched are empty. */
export const getPartition = ({ partitions }: ServiceProgress, source: string): PartitionProgress =>
  partitions.find((each) => each.source === source) ?? {
    source,
    written: [],
    fetched: [],
    processed: [],
    readers: [],
  };

export const listFetchedSources = ({ partitions }: ServiceProgress): string[] =>
  partitions.flatMap(({ source, fetched }) => (fetched.length > 0 ? source : []));

/** The groups that have a committed offset for at least one of their partitions. */
export const listCommittingGroups = (readers: readonly Reader[]): string[] =>
  readers.flatMap(({ group, committed }) => (committed.length > 0 ? group : []));

/** Of all groups. The coordinator is only polled, so the requests have the better times if they were seen. */
export const listCommits = ({ readers }: PartitionProgress): Line =>
  toLine(readers.flatMap(({ ownCommits, committed }) => (ownCommits.length > 0 ? ownCommits : committed)));

export function buildProgress(evidence: ProgressEvidence): ServiceProgress {
  const { wire, interruptions, caughtUp, oldWork, untilNs } = evidence;
  const placed = evidence.inputs.filter(({ offset }) => offset !== undefined);
  const inputs = Map.groupBy(placed, ({ source }) => source);
  const fetches = Map.groupBy(wire?.fetches ?? [], ({ source }) => source);
  const offsets = listGroupOffsets(evidence);
  const sources = [...inputs.keys(), ...fetches.keys(), ...offsets.map(({ source }) => source)];
  const listReaders = indexReaders(offsets, evidence);
  const partitions = [...new Set([...sources, ...Object.keys(caughtUp?.offsets ?? {})])].map((source) => {
    const readers = listReaders(source);
    const own = inputs.get(source) ?? [];
    return {
      source,
      written: toLine(own.map(({ sentNs, offset }) => ({ atNs: sentNs, offset: offset! + 1 }))),
      fetched: drawFetches(fetches.get(source) ?? [], readers),
      processed: toLine(own.flatMap(listOutputs)),
      readers,
    };
  });
  const sent = wire?.commits ?? [];
  return {
    partitions,
    interruptions,
    caughtUp,
    oldWork,
    untilNs,
    groups: listGroups(evidence),
    hasRequests: wire !== undefined,
    hasTransactionalCommits: sent.length > 0 && sent.every(({ isTransactional }) => isTransactional),
  };
}

const toLine = (points: readonly Point[]): Line =>
  points.map(({ atNs, offset }) => ({ atNs, offset })).sort((a, b) => a.atNs - b.atNs);

const listOutputs = ({ first, secondNs, offset }: JudgedInput): Point[] =>
  [first?.timeNs, secondNs].flatMap((atNs) => (atNs === undefined ? [] : { atNs, offset: offset! + 1 }));

function drawFetches(fetches: WireHistory['fetches'], readers: readonly Reader[]): Line {
  const committing = listCommittingGroups(readers);
  const kept = fetches.filter(({ group }) => !group || committing.length === 0 || committing.includes(group));
  return toLine(
    kept.flatMap(({ atNs, offset, highest }) =>
      [...new Set([offset, highest])].map((offset) => ({ atNs, offset })),
    ),
  );
}

/** Anything that ties a group to a partition. */
interface GroupOffset extends Point {
  group: string;
  source: string;
  how: 'stored' | 'committed' | 'failed' | 'told' | 'fetched';
}

function listGroupOffsets({ wire, commits, states }: ProgressEvidence): GroupOffset[] {
  const stored = commits.map(({ group = states[0]?.group ?? '', source, offset, timeNs }) => ({
    group,
    source,
    offset,
    atNs: timeNs,
    how: 'stored' as const,
  }));
  const { clients = [], commits: sent = [], offsets = [], fetches = [] } = wire ?? {};
  // A service can also ask for the offsets of others, to report their lag.
  const own = new Set([...clients, ...sent].map(({ group }) => group));
  return [
    ...stored,
    ...sent.map(
      (each): GroupOffset => ({
        ...each,
        atNs: each.fromNs,
        how: each.outcome === 'ok' ? 'committed' : 'failed',
      }),
    ),
    ...offsets.filter(({ group }) => own.has(group)).map((each) => ({ ...each, how: 'told' as const })),
    ...fetches.flatMap(({ group, ...fetch }) => (group ? { ...fetch, group, how: 'fetched' as const } : [])),
  ];
}

/** A group reads all partitions of its topics, even one that it has never touched. */
function indexReaders(
  offsets: readonly GroupOffset[],
  { wire, states, interruptions }: ProgressEvidence,
): (source: string) => Reader[] {
  const byTopic = Map.groupBy(offsets, ({ source }) => getTopic(source));
  const bySource = Map.groupBy(offsets, ({ source }) => source);
  const endedNs = interruptions.findLast(({ by }) => by !== 'SIGSTOP')?.toNs ?? -Infinity;
  const signs = [...offsets, ...(wire?.generations ?? [])];
  const alive = new Set(signs.flatMap(({ group, atNs }) => (atNs > endedNs + observationLagNs ? group : [])));
  const last = states.at(-1);
  if (last?.members.length) alive.add(last.group);
  return (source) =>
    [...new Set(byTopic.get(getTopic(source))?.map(({ group }) => group))].map((group) => {
      const own = bySource.get(source)?.filter((each) => each.group === group) ?? [];
      const { stored, committed = [], failed = [], told = [] } = Object.groupBy(own, ({ how }) => how);
      return {
        group,
        protocol: wire?.clients.find((each) => each.group === group)?.groupProtocol,
        isAlive: alive.has(group),
        // The commit of a transaction can still be aborted, so the coordinator knows best.
        committed: toLine(stored ?? [...committed, ...told.filter(({ offset }) => offset >= 0)]),
        ownCommits: toLine(committed),
        failedCommits: toLine(failed),
        told: toLine(told),
      };
    });
}

function listGroups({ wire, states, changes }: ProgressEvidence): GroupProgress[] {
  const observed = states[0]?.group;
  const ids = [observed, ...(wire?.clients ?? []).map(({ group }) => group)].filter((id) => id !== undefined);
  return Array.from(new Set(ids), (id) => {
    // The first generation only founds the group.
    const generations = wire?.generations.filter((each) => each.group === id && each.generation > 1) ?? [];
    if (generations.length > 0) return { id, rebalancesNs: generations.map(({ atNs }) => atNs) };
    const seen = id === observed ? changes.filter(({ isRebalance }) => isRebalance) : [];
    return { id, rebalancesNs: seen.map(({ toNs }) => toNs) };
  });
}

/**
 * Whether a restart would still bring the record at this place, because a group reads its topic and has not
 * passed it. If no group commits, the service has passed whatever it has fetched.
 */
export function isAhead(progress: ServiceProgress, place: { source: string; offset: number }): boolean {
  const { partitions } = progress;
  const listReaders = (some: readonly PartitionProgress[]): Reader[] =>
    some.flatMap(({ readers }) => readers).filter(({ isAlive }) => isAlive);
  const readers = listReaders(partitions.filter(({ source }) => getTopic(source) === getTopic(place.source)));
  // A share group can acknowledge later records, and never deliver this one again.
  if (readers.length === 0 || readers.some(({ protocol }) => protocol === 'share')) return false;
  const own = getPartition(progress, place.source);
  const committing = listCommittingGroups(listReaders(partitions));
  const lines = readers
    .filter(({ group }) => committing.includes(group))
    .map(({ group }) => own.readers.find((each) => each.group === group)?.committed ?? []);
  return (lines.length > 0 ? lines : [own.fetched]).some((line) => findHighest(line) <= place.offset);
}
