/**
 * A service that ignores its committed offsets repeats a few seconds of records in a test, but days of
 * records in production. So this fails a run even if duplicates are allowed.
 */
import type { Finding } from '../causes/cause.ts';
import type { CauseEvidence, WireEvidence } from '../causes/evidence.ts';
import { sliceNs } from './wire-history.ts';

interface Rewind {
  source: string;
  offset: number;
  committedOffset: number;
  /** If not, another consumer of the service may have read the topic, for example to fill a cache. */
  isProved: boolean;
}

const countRecords = (rewinds: readonly Rewind[]): number =>
  rewinds.reduce((sum, { offset, committedOffset }) => sum + committedOffset - offset, 0);

/** @returns nothing if the requests or the committed offsets are unknown */
export function measureRewinds({ wire, ...others }: CauseEvidence): {
  rewound?: number;
  mayHaveRewound?: true;
} {
  if (wire === undefined || others.commits.every(({ timeNs }) => timeNs > others.faultNs)) return {};
  const all = listRewinds({ ...others, wire });
  const proved = all.filter(({ isProved }) => isProved);
  return proved.length === 0 && all.length > 0 ? { mayHaveRewound: true } : { rewound: countRecords(proved) };
}

/** The cause names one partition, and counts the records of all. */
export function findFirstRewind(evidence: WireEvidence): Finding | undefined {
  const proved = listRewinds(evidence).filter(({ isProved }) => isProved);
  return proved.map(({ isProved: _, ...first }) => ({ ...first, inputs: countRecords(proved) }))[0];
}

function listRewinds(evidence: WireEvidence): Rewind[] {
  // Kafka has truncated the log, so the consumer had to reset its offset.
  if (evidence.wire.requests.some(({ outcome }) => outcome === 'OFFSET_OUT_OF_RANGE')) return [];
  const sources = new Set(evidence.inputs.map(({ source }) => source));
  return [...sources].flatMap((source) => findRewind(source, evidence) ?? []);
}

function findRewind(source: string, evidence: WireEvidence): Rewind | undefined {
  const { wire, commits, inputs, states, faultNs, hasStore } = evidence;
  const isOwn = (each: { source: string; group: string }): boolean =>
    each.source === source && each.group === states[0]?.group;
  // A member that has lost its partition unawares is behind its successor's commits, but not behind this one.
  const floor = commits.findLast((each) => each.source === source && each.timeNs < faultNs);
  if (floor === undefined) return undefined;
  const fetch = wire.fetches.find(
    (each) => each.source === source && each.atNs > faultNs && each.offset < floor.offset,
  );
  if (fetch === undefined) return undefined;

  const { offset, atNs } = fetch;
  const stored = wire.commits.filter((each) => isOwn(each) && each.outcome === 'ok' && !each.isTransactional);
  // If Kafka loses a commit, it tells the service a lower offset, and the service is right to go back.
  const committedOffset = [
    { offset: floor.offset, atNs: floor.timeNs },
    ...stored.map(({ offset, toNs }) => ({ offset, atNs: toNs })),
    ...wire.offsets.filter(isOwn),
  ]
    .sort((a, b) => a.atNs - b.atNs)
    .findLast((each) => each.atNs <= atNs)!.offset;
  if (offset >= committedOffset) return undefined;

  const finished = inputs.filter((input) => input.source === source && input.offset! < floor.offset);
  const isProved =
    finished.some(({ secondNs = 0 }) => secondNs > atNs) ||
    stored.some((each) => each.fromNs > atNs - sliceNs && each.offset < floor.offset);
  // A store can hide duplicates, but a topic would have shown them.
  const isRefuted = !isProved && !hasStore && finished.length > 0;
  return isRefuted ? undefined : { source, offset, committedOffset, isProved };
}
