/** Follows each lost input through the model of progress, and through the writes of the service. */

import { greatest, min } from 'd3-array';
import { memoizeByObject } from '../../../base/memoize.ts';
import { nsPerMs, overlap, type Span } from '../../../model/history/measures/time.ts';
import { observationLagNs } from '../measure/group-history.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import { findLongestOvertakenNs } from '../measure/order.ts';
import { getTopic, listFailedDials, listRefusals, type Requests, sliceNs } from '../measure/wire-history.ts';
import {
  findCommitted,
  findPast,
  getPartition,
  listCommits,
  listEndings,
  listFetchedSources,
} from '../progress/progress.ts';
import { type FindingOf, sortByFirstInput } from './cause.ts';
import { type CauseEvidence, isGroupUndisturbed, searchRequests } from './evidence.ts';

type Loss = FindingOf<
  | 'commit-out-of-order'
  | 'early-answer'
  | 'early-commit'
  | 'weak-acks'
  | 'dropped-send'
  | 'skipped-after-commit-error'
  | 'skipped-after-restart'
  | 'skipped-offsets'
  | 'skipped-record'
>;

/** The service had the input at some time in this span. It ends when its output would have come. */
interface LostInput extends Span {
  input: JudgedInput;
  /** When the last input before it was sent that came out. */
  previousNs: number;
  /** Whether the service lets later inputs of a partition overtake earlier ones. */
  isConcurrent: boolean;
}

interface Writes {
  acknowledged: Requests[];
  /** Also connections that failed, because a write that is never sent leaves no other trace. */
  failed: (Span & { broker: string })[];
  /** Those that no library retries. */
  rejected: Requests[];
}

/** A service that keeps up writes the output of an input within this time. */
const handlingNs = 1_000 * nsPerMs;

/** The errors of a Produce request that end the send at once. */
const finalErrors = /_AUTHORIZATION_FAILED$|_TOO_LARGE$|^INVALID_(RECORD|TIMESTAMP|TOPIC_EXCEPTION)$/;

export const traceLosses = memoizeByObject((evidence: CauseEvidence): Loss[] => {
  const writes = listWrites(evidence);
  const explain = isProducerOnly(evidence) ? explainUnsentInput : explainLoss;
  const explained = listLost(evidence).flatMap((lost) => explain(lost, writes, evidence) ?? []);
  // Inputs at the edge of a fault can fit a wrong explanation, so only that of most inputs counts.
  const most = Map.groupBy(explained, ({ kind }) => kind)
    .values()
    .find(({ length }) => length > evidence.lost.length / 2);
  return most ? [{ ...sortByFirstInput(most, evidence.lost[0])[0]!, inputs: most.length }] : [];
});

/** The service consumes nothing: it writes inputs from an API or a command to the output topic. */
const isProducerOnly = ({ hasApiOrCommandInput, relay, hasStore, progress }: CauseEvidence): boolean =>
  Boolean(hasApiOrCommandInput) &&
  !relay &&
  !hasStore &&
  progress.hasRequests &&
  listFetchedSources(progress).length === 0;

/** Without offsets and commits, only the time of a lost input shows what has happened to it. */
function explainUnsentInput(lost: LostInput, writes: Writes, evidence: CauseEvidence): Loss | undefined {
  if (wasWrittenWithWeakAcks(lost, writes, evidence)) return blameAcks(evidence);
  const { rejected, failed } = selectWrites(writes, lost);
  if (rejected[0]) return { kind: 'dropped-send', broker: rejected[0].broker, error: rejected[0].outcome };
  // Also an input that came while no instance was running, and that the next one has skipped.
  const held = { fromNs: lost.previousNs, toNs: Math.max(lost.toNs, (failed[0]?.toNs ?? 0) + handlingNs) };
  const instance = listEndings(evidence.progress).find((each) => overlap(each, held))?.instance;
  if (instance) return { kind: 'early-answer', source: evidence.outputTopics.join(', '), instance };
  return failed[0] && { kind: 'dropped-send', broker: failed[0].broker };
}

const findWeakAcks = ({ wire }: CauseEvidence): number | undefined =>
  wire?.clients.find(({ acks }) => acks === 0 || acks === 1)?.acks;

/** With several producers, the weak one may write something else. */
const blameAcks = (evidence: CauseEvidence): Loss | undefined =>
  evidence.wire?.clients.some(({ acks }) => acks === -1)
    ? undefined
    : { kind: 'weak-acks', acks: findWeakAcks(evidence) };

export function listLost({ inputs, lost, faultNs, healedNs }: CauseEvidence): LostInput[] {
  const calm = inputs.filter(({ sentNs, first }) => sentNs > healedNs || (first && first.timeNs <= faultNs));
  // The lost inputs can be slower than any that came out.
  const overtakenNs = 2 * findLongestOvertakenNs(calm);
  const delivered = Map.groupBy(
    inputs.filter(({ first }) => first !== undefined),
    ({ source }) => source,
  );
  return lost.map((input) => {
    const { source, offset, sentNs: fromNs } = input;
    const own = delivered.get(source) ?? [];
    const next = own.find((each) => (offset === undefined ? each.sentNs > fromNs : each.offset! > offset));
    const previousNs = own.findLast(({ sentNs }) => sentNs < fromNs)?.sentNs ?? fromNs;
    const toNs = (next?.first?.timeNs ?? Infinity) + overtakenNs;
    return { input, fromNs, toNs, previousNs, isConcurrent: overtakenNs > 0 };
  });
}

/** Keeps only the failures that can have hit the output of this input. */
function selectWrites({ acknowledged, failed, rejected }: Writes, { fromNs, toNs }: Span): Writes {
  const isNear = (each: Span): boolean => overlap(each, { fromNs: fromNs - sliceNs, toNs: toNs + sliceNs });
  return { acknowledged, failed: failed.filter(isNear), rejected: rejected.filter(isNear) };
}

/** The responses that named a new leader for a partition of the output. */
const listOutputMoves = ({ wire, outputTopics }: CauseEvidence): { atNs: number }[] =>
  wire?.told.filter(({ about }) => outputTopics.includes(getTopic(about))) ?? [];

export function listWrites(evidence: CauseEvidence): Writes {
  const { wire, outputTopics, faultNs } = evidence;
  if (wire === undefined) return { acknowledged: [], rejected: [], failed: [] };
  const all = wire.requests.filter(({ topics }) => topics?.some((topic) => outputTopics.includes(topic)));
  const brokers = new Set(all.map(({ broker }) => broker));
  const moves = listOutputMoves(evidence);
  // A producer that has learned of the new leader no longer needs the dead one.
  const refusals = listRefusals(wire).map((each) => ({
    ...each,
    toNs: moves.findLast(({ atNs }) => atNs > each.fromNs && atNs < each.toNs)?.atNs ?? each.toNs,
  }));
  const dials = [...listFailedDials(wire), ...refusals].filter(({ broker }) => brokers.has(broker));
  const failed = all.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'open');
  return {
    acknowledged: all.filter(({ outcome }) => outcome === 'ok'),
    rejected: all.filter(({ outcome, toNs }) => finalErrors.test(outcome) && toNs > faultNs),
    failed: [...failed, ...dials].filter(({ toNs }) => toNs > faultNs),
  };
}

/** Whether each input that came out of order was in the service when a broker rejected a write for good. */
export const wereOvertakenAfterRejection = searchRequests((evidence): boolean => {
  const { rejected } = listWrites(evidence);
  return evidence.reordered.every(({ sentNs, first }) =>
    rejected.some((each) => overlap(each, { fromNs: sentNs - sliceNs, toNs: first!.timeNs })),
  );
});

function explainLoss(lost: LostInput, all: Writes, evidence: CauseEvidence): Loss | undefined {
  const { progress, interruptions, outages, outputTopics } = evidence;
  const { source, offset } = lost.input;
  // Without the requests, a fault of Kafka can have lost the output unseen.
  if (offset === undefined || (!progress.hasRequests && evidence.mayHaveLostRecords)) return undefined;
  const skip = findSkippedOffsets(lost, offset, evidence);
  if (skip) return skip;
  if (wasWrittenWithWeakAcks(lost, all, evidence)) return blameAcks(evidence);

  const partition = getPartition(progress, source);
  const commit = findPast(listCommits(partition), offset);
  if (commit === undefined) return undefined;
  const writes = selectWrites(all, lost);
  const failedWrite = writes.failed.find(({ fromNs }) => fromNs <= commit.atNs);
  const offsets = { source, committedOffset: commit.offset, outputOffset: offset };
  // The service could have known of the failure when it committed, even if an instance ended afterwards.
  const rejected = writes.rejected.find(({ toNs }) => toNs <= commit.atNs);
  const fetched = partition.fetched.filter(({ atNs }) => atNs < commit.atNs);
  const pastNs = findPast(fetched, offset)?.atNs ?? Infinity;
  const reread = fetched.some((each) => each.offset <= offset && each.atNs > pastNs) && { isReread: true };
  if (rejected)
    return { kind: 'dropped-send', ...offsets, broker: rejected.broker, error: rejected.outcome, ...reread };
  // A consumer can even commit an input that has not been written yet.
  const held = {
    fromNs: Math.min(lost.fromNs, commit.atNs - (progress.hasRequests ? 0 : observationLagNs)),
    toNs: Math.max(lost.toNs, (failedWrite?.toNs ?? 0) + handlingNs),
  };
  const endings = interruptions.filter((each) => overlap(each, held));
  if (endings.length > 0)
    return endings.flatMap(({ toNs }) => explainEarlyCommit(lost, toNs, writes, evidence) ?? [])[0];

  const failedCommits = partition.readers.flatMap(({ failedCommits }) => failedCommits);
  if (failedCommits.some((each) => each.offset === offset + 1))
    return failedWrite ? undefined : { kind: 'skipped-after-commit-error', source, offset };
  if (failedWrite) return { kind: 'dropped-send', ...offsets, broker: failedWrite.broker, ...reread };
  // Either the producer gave up while it waited for a leader, or Kafka has lost the output.
  const hadOutage = outages.some(
    (each) => (!each.topic || outputTopics.includes(each.topic)) && overlap(each, lost),
  );
  if (!progress.hasRequests || (hadOutage && writes.acknowledged.length > 0)) return undefined;
  return findWeakAcks(evidence) === undefined ? { kind: 'skipped-record', source, offset } : undefined;
}

/** An instance ended while the committed offset was past the input. */
function explainEarlyCommit(
  { input: { source, offset = 0 }, isConcurrent }: LostInput,
  endedNs: number,
  { failed, acknowledged }: Writes,
  evidence: CauseEvidence,
): Loss | undefined {
  const partition = getPartition(evidence.progress, source);
  const seenNs = endedNs + observationLagNs;
  const commits = listCommits(partition).filter(({ atNs }) => atNs < seenNs);
  const committedOffset = findCommitted(commits, seenNs);
  if (committedOffset <= offset) return undefined;
  const offsets = { source, committedOffset, outputOffset: offset };
  // A producer that batches can send the output only after the commit.
  const failedNs = Math.min(...failed.map(({ fromNs }) => fromNs));
  const hasOpenWrite = failedNs < endedNs;
  if (!hasOpenWrite && acknowledged.length > 0 && evidence.mayHaveLostRecords) return undefined;
  const done = partition.processed.filter(({ atNs }) => atNs < Math.min(seenNs, failedNs));
  const followsOutputs = commits.every(
    (commit) => commit.offset <= offset || done.some((output) => output.offset === commit.offset),
  );
  return isConcurrent && followsOutputs
    ? { kind: 'commit-out-of-order', ...offsets }
    : { kind: 'early-commit', ...offsets, hasOpenWrite };
}

/** The consumer began after the input, although its group had not committed it. */
function findSkippedOffsets(lost: LostInput, offset: number, evidence: CauseEvidence): Loss | undefined {
  const { progress, wire, storeOutages } = evidence;
  const partition = getPartition(progress, lost.input.source);
  const { source, fetched, processed, readers } = partition;
  const told = readers
    .flatMap(({ told }) => told)
    .map(({ atNs, offset }) => ({ atNs: atNs - sliceNs, offset }));
  // A consumer that seeks may never ask for the committed offset, so the end of an instance counts too.
  const ends = listEndings(progress)
    .filter(({ toNs }) => toNs < lost.fromNs)
    .map(({ toNs }) => ({ atNs: toNs, offset: findCommitted(listCommits(partition), toNs + sliceNs) }));
  const start = greatest(
    [...told, ...ends].filter(({ atNs }) => atNs + sliceNs < lost.toNs),
    ({ atNs }) => atNs,
  );
  if (start === undefined || start.offset > offset) return undefined;
  const found = { source, committedOffset: start.offset };
  if (wire === undefined) {
    const outputs = processed.filter(({ atNs }) => atNs > start.atNs + observationLagNs);
    const first = min(outputs, (each) => each.offset - 1) ?? Infinity;
    const isCalm = isGroupUndisturbed(evidence) && storeOutages.length === 0;
    const isSkip = isCalm && start.offset >= 0 && offset < first && first < Infinity;
    return isSkip ? { kind: 'skipped-after-restart', ...found, offset: first } : undefined;
  }
  const error = 'OFFSET_OUT_OF_RANGE';
  const wasReset = start.offset >= 0 && wire.requests.some(({ outcome }) => outcome === error);
  // After a reset, the fetch from the committed offset has failed, so only the later ones count.
  const fetches = fetched.filter(
    (each) => each.atNs > start.atNs && !(wasReset && each.offset <= start.offset),
  );
  if (fetches.length === 0 || fetches.some((each) => each.offset <= offset)) return undefined;
  return { kind: 'skipped-offsets', ...found, offset: fetches[0]!.offset, ...(wasReset && { error }) };
}

/** The output went to a leader that was replaced later, and the service did not wait for its followers. */
function wasWrittenWithWeakAcks({ fromNs }: Span, writes: Writes, evidence: CauseEvidence): boolean {
  const hasMoved = listOutputMoves(evidence).some(({ atNs }) => atNs > fromNs);
  if (!hasMoved || findWeakAcks(evidence) === undefined) return false;
  const former = [...evidence.absences, ...writes.failed].map(({ broker }) => broker);
  const handling = { fromNs: fromNs - sliceNs, toNs: fromNs + handlingNs };
  return writes.acknowledged.some((each) => former.includes(each.broker) && overlap(each, handling));
}
