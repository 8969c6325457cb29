/**
 * Where a service went back behind work that it should never repeat: what its group had committed before the
 * fault, or what was older than any checkpoint. In a test, that repeats seconds, but in production days.
 */
import { sum } from 'd3-array';
import type { CauseEvidence } from '../causes/evidence.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import { type Requests, sliceNs } from '../measure/wire-history.ts';
import { isPerKey } from '../result-kinds.ts';
import { findHighest, type PartitionProgress, type Point, type Reader } from './progress.ts';

interface Rewind extends Point {
  source: string;
  /** How far the service had come. */
  fromOffset: number;
  /** The groups that had committed beyond the offset. */
  groups: Reader[];
}

/** Why it is unknown whether a service went back. */
export type RewindDoubt = 'hidden-by-output' | 'no-old-work' | 'no-requests' | 'out-of-range';

/** Whether a fault can show now if the service resumes where it should. */
export const hasCommittedFloor = (partition: PartitionProgress | undefined): boolean =>
  partition !== undefined &&
  (findCommittedFloor(partition, Infinity) >= 0 || partition.readers.some(isShareGroup));

/** Kafka decides for each record whether it is delivered again. */
const isShareGroup = ({ protocol }: Reader): boolean => protocol === 'share';

/**
 * Any of the groups may do the work, so the lowest counts. A member that has lost its partition unawares is
 * behind its successor's commits, but not behind those from before the fault.
 * @returns -1 if a group had committed nothing
 */
function findCommittedFloor({ readers }: PartitionProgress, faultNs: number): number {
  const earlier = readers.filter(
    ({ told, committed }) =>
      [...told, ...committed].some(({ atNs }) => atNs < faultNs) || told.length + committed.length === 0,
  );
  return earlier.length === 0 ? -1 : Math.min(...earlier.map((each) => findHighest(each.committed, faultNs)));
}

/** @returns the first rewind and the first doubt, and how many records all rewinds have repeated */
export function measureRewinds(evidence: CauseEvidence) {
  const { partitions, caughtUp } = evidence.progress;
  const inputs = Map.groupBy(evidence.inputs, ({ source }) => source);
  const found = partitions
    .filter(({ source }) => inputs.has(source) || source in (caughtUp?.offsets ?? {}))
    .filter(({ readers }) => !readers.some(isShareGroup))
    .flatMap((each) => findRewind(each, inputs.get(each.source) ?? [], evidence) ?? []);
  const rewinds = found.filter((each) => typeof each !== 'string');
  const repeated = sum(rewinds, ({ fromOffset, offset }) => fromOffset - offset);
  return { first: rewinds[0], repeated, doubt: found.find((each) => typeof each === 'string') };
}

function findRewind(
  partition: PartitionProgress,
  inputs: readonly JudgedInput[],
  { faultNs, hasStore, results, wire, oldWork, interruptions }: CauseEvidence,
): Rewind | RewindDoubt | undefined {
  const { source, fetched, processed, readers } = partition;
  const committedFloor = findCommittedFloor(partition, faultNs);
  const floor = Math.max(committedFloor, oldWork?.offsets[source] ?? -1);
  const firstOffset = inputs[0]?.offset ?? -1;
  // Old work can be that of an earlier run. The way from there leads over the first input of this one.
  const finished = inputs.filter(
    ({ offset }) => offset! < floor || (committedFloor < 0 && offset === firstOffset),
  );
  const wasRepeated = (sinceNs: number): boolean => finished.some(({ secondNs = 0 }) => secondNs > sinceNs);
  const showsRepeats = !hasStore && !isPerKey(results) && finished.length > 0;
  if (wire === undefined)
    return wasRepeated(faultNs) || (!showsRepeats && interruptions.length > 0) ? 'no-requests' : undefined;

  const later = fetched.filter(({ atNs }) => atNs > faultNs);
  const hadWork = findHighest(processed, faultNs) >= 0;
  if (floor < 0)
    return hadWork && later.some(({ offset }) => offset <= firstOffset) ? 'no-old-work' : undefined;
  const fetch = later.find(({ offset }) => offset < floor);
  if (fetch === undefined || readers.some((reader) => hasKafkaLostCommit(reader, fetch, faultNs)))
    return undefined;
  const hasCommittedLess = readers.some(({ committed, ownCommits }) => {
    const ownFloor = findHighest(committed, faultNs);
    return ownCommits.some(({ atNs, offset }) => atNs > fetch.atNs - sliceNs && offset < ownFloor);
  });
  // Another consumer of the service may have read the topic, for example to fill a cache.
  if (!wasRepeated(fetch.atNs) && !hasCommittedLess) return showsRepeats ? undefined : 'hidden-by-output';
  const isReset = ({ outcome, fromNs, toNs }: Requests): boolean =>
    outcome === 'OFFSET_OUT_OF_RANGE' && toNs > faultNs && fromNs < fetch.atNs + sliceNs;
  if (wire.requests.some(isReset)) return 'out-of-range';

  const findCommitted = (reader: Reader): number =>
    findHighest([...reader.committed, ...reader.ownCommits], fetch.atNs);
  const groups = readers.filter((reader) => findCommitted(reader) > fetch.offset);
  const reached = groups.length > 0 ? groups.map(findCommitted) : [findHighest(processed, fetch.atNs)];
  return { ...fetch, source, groups, fromOffset: Math.max(floor, ...reached) };
}

/** Then the coordinator tells the service a lower offset, and the service is right to go back. */
function hasKafkaLostCommit({ committed, ownCommits, told }: Reader, fetch: Point, faultNs: number): boolean {
  const floor = findHighest(committed, faultNs);
  const answer = told.findLast(({ atNs }) => atNs > faultNs && atNs <= fetch.atNs);
  if (answer === undefined || answer.offset >= floor) return false;
  return !ownCommits.some(({ atNs, offset }) => atNs > faultNs && atNs < answer.atNs && offset < floor);
}
