/**
 * A service that ignores its committed offsets repeats a few seconds of records in a test, but days of records
 * in production. So this fails a run even if duplicates are allowed.
 */
import type { Cause, WireEvidence } from './cause.ts';
import { sliceNs } from './wire-history.ts';

/** The cause names the partition with the largest rewind, and counts the records of all. */
export function findRewinds(evidence: WireEvidence): Cause[] {
  const sources = new Set(evidence.inputs.map(({ source }) => source));
  const all = [...sources]
    .flatMap((source) => findRewind(source, evidence) ?? [])
    .sort((a, b) => b.inputs! - a.inputs!);
  const inputs = all.reduce((sum, each) => sum + each.inputs!, 0);
  return all.slice(0, 1).map((largest) => ({ ...largest, inputs }));
}

function findRewind(source: string, evidence: WireEvidence): Cause | undefined {
  const { wire, commits, inputs, states, faultNs } = evidence;
  const isOwn = (each: { source: string; group: string }): boolean =>
    each.source === source && each.group === states[0]?.group;
  const stored = wire.commits.filter((each) => isOwn(each) && each.outcome === 'ok' && !each.isTransactional);
  // If Kafka loses a commit, it tells the service a lower offset, and the service is right to go back.
  const known = [
    ...stored.map(({ offset, toNs }) => ({ offset, atNs: toNs })),
    ...wire.offsets.filter(isOwn),
  ].sort((a, b) => a.atNs - b.atNs);
  // A member that has lost its partition unawares is behind its successor's commits, but not behind this one.
  const floor = commits.findLast((each) => each.source === source && each.timeNs < faultNs)?.offset ?? 0;
  for (const { offset, atNs } of wire.fetches.filter((each) => each.source === source)) {
    if (atNs < faultNs || offset >= floor) continue;
    const committedOffset = known.findLast((each) => each.atNs <= atNs)?.offset ?? 0;
    if (offset >= committedOffset) continue;
    // Another consumer of the service may read the same topic from its beginning, to fill a cache.
    const isRepeated = inputs.some(
      (input) => input.source === source && input.offset! < committedOffset && input.secondNs! > atNs,
    );
    const isCommitted = stored.some((each) => each.fromNs > atNs - sliceNs && each.offset < floor);
    if (isRepeated || isCommitted)
      return { kind: 'rewind', source, offset, committedOffset, inputs: committedOffset - offset };
  }
  return undefined;
}
