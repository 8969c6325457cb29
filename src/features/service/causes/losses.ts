/** Why the service skipped inputs, or failed to write their outputs. */
import { formatCount } from '../../../base/text/words.ts';
import { observationLagNs } from '../measure/group-history.ts';
import { groupBySource } from '../measure/ledger.ts';
import { findLongestOvertakenNs } from '../measure/order.ts';
import { type CauseDeclarations, type Finding, select, sortByFirstInput, type Wording } from './cause.ts';
import { type CauseEvidence, isGroupUndisturbed } from './evidence.ts';
import { countInputs, describeOffsets, describeRecord } from './phrases.ts';
import { traceLosses } from './trace-losses.ts';

export const lossCauses = {
  'early-commit': {
    explains: 'damage',
    yieldsTo: ['swallowed-error', 'commit-before-store', 'skipped-offsets', 'dropped-send'],
    isAboutCommits: true,
    find: (evidence) => findEarlyCommitInRequests(evidence) ?? findEarlyCommitInGroup(evidence),
    word: (cause) => ({
      action: 'Wait for each send before its offset is committed',
      evidence: cause.hasOpenWrite
        ? `the service committed offset ${formatCount(cause.committedOffset!)} of ${cause.source} before Kafka had acknowledged the output for offset ${formatCount(cause.outputOffset!)}, and then an instance ended`
        : `offsets are committed before the output is written: when an instance ended, ${describeOffsets(cause)}`,
      advice:
        'Commit only after Kafka has acknowledged the output, and check every send for errors. If a framework commits for you, your handler must not return or acknowledge the record before that.',
      remedies: ['await-send', 'commit-after-handling'],
    }),
  },
  'weak-acks': {
    explains: 'damage',
    find: select('weak-acks', traceLosses),
    word: ({ acks }) => ({
      action: 'Write the output with acks=all',
      evidence: `the service writes with acks=${acks}, and a leader of its output was replaced after it had taken writes at the time of the loss`,
      advice: 'Only acks=all waits until the next leader has the record too.',
      remedies: ['acks-all'],
    }),
  },
  'dropped-send': {
    explains: 'damage',
    find: select('dropped-send', traceLosses),
    word: wordDroppedSend,
  },
  'skipped-after-commit-error': {
    explains: 'damage',
    find: select('skipped-after-commit-error', traceLosses),
    word: (cause) => ({
      action: 'Handle a record even if its commit fails',
      evidence: `the commit of the record at ${describeRecord(cause)} failed, and the service continued with the next record`,
      advice:
        'Each record must be handled first, and committed afterwards. If a framework commits for you, choose its at-least-once mode.',
      remedies: ['survive-failed-commit'],
    }),
  },
  'skipped-offsets': {
    explains: 'damage',
    find: select('skipped-offsets', traceLosses),
    word: (cause, library) =>
      cause.committedOffset! < 0 || cause.error
        ? {
            action: `Start at the earliest offset if the group has ${cause.error ? 'no valid one' : 'none'}`,
            evidence: `${cause.error ? 'the committed offset was out of range' : 'the group had no committed offset'}, and the consumer began at ${describeRecord(cause)}, after ${countInputs(cause)} that nobody had handled`,
            advice: cause.error
              ? 'Otherwise the service also skips the records that Kafka still has.'
              : 'A new partition never has a committed offset. If this one is not new, also check that the service commits.',
            remedies: ['start-at-earliest'],
          }
        : {
            action: 'Resume at the committed offset',
            evidence: `the group had committed offset ${formatCount(cause.committedOffset!)}, but the consumer resumed at ${describeRecord(cause)}`,
            advice: `Look for code or a setting that seeks when a partition is assigned. If there is none, try a newer version of ${library}.`,
          },
  },
  'skipped-record': {
    explains: 'damage',
    yieldsTo: ['swallowed-error', 'commit-before-store', 'early-commit'],
    find: select('skipped-record', traceLosses),
    word: (cause) => ({
      action: 'Find where the service drops a record',
      evidence: `the service kept running, and committed past ${describeRecord(cause)}, which has no result`,
      advice:
        'Search its log for the lost ids. Look for an error that your code or the error handler of your framework only logs.',
      remedies: ['keep-failed-record', 'keep-failed-send'],
    }),
  },
} as const satisfies CauseDeclarations;

function wordDroppedSend(cause: Finding): Wording {
  const { broker, error, source, committedOffset, outputOffset = 0, isReread } = cause;
  const action = isReread
    ? 'Do not skip a record after a failed send'
    : 'Do not continue after a failed send';
  const failure = error ? `${broker} rejected a write with ${error}` : `writes to ${broker} failed`;
  if (committedOffset === undefined)
    return {
      action,
      evidence: `${failure}, and the service kept running, but never wrote ${countInputs(cause)} that it had accepted at that time`,
      advice:
        'Check the result of every send. The service must keep an input, and retry its send, until Kafka has acknowledged the record. If a client waits for an answer, the service can refuse the input instead.',
      remedies: ['retry-send'],
    };
  return {
    action,
    evidence: `${failure}, and the output for offset ${formatCount(outputOffset)} of ${source} was not written, but the service ${isReread ? 'fetched that record again' : 'kept running'} and committed offset ${formatCount(committedOffset)}`,
    advice: `${isReread ? 'If the service skips duplicates, let it remember a record only after Kafka has acknowledged the output. ' : ''}Check the result of every send: waiting for it, as a flush does, is not enough. A failed send must be retried, or must fail the handler so that its offset is not committed.`,
    // No setting makes a library retry a write that the broker has rejected for good.
    remedies: ['keep-failed-send', 'await-send', ...(error ? [] : (['retry-send'] as const))],
  };
}

export const findEarlyCommitInRequests = select('early-commit', traceLosses);

/**
 * An instance ended while the committed offset was ahead of the output, and the inputs in between were lost.
 * They must be most of the lost inputs, because a service that drops single records also commits their
 * offsets.
 */
export function findEarlyCommitInGroup(evidence: CauseEvidence): Finding | undefined {
  if (!isGroupUndisturbed(evidence)) return undefined;
  const { inputs, lost, commits, interruptions } = evidence;
  const isLost = new Set(lost);
  const overtakenNs = findLongestOvertakenNs(inputs, evidence.faultNs);
  let explained = 0;
  const found = groupBySource(inputs).flatMap(([source, own]) =>
    own.flatMap((next, index): Finding[] => {
      if (isLost.has(next) || !isLost.has(own[index - 1]!)) return [];
      const skipped = own.slice(
        own.findLastIndex((input, at) => at < index && !isLost.has(input)) + 1,
        index,
      );
      const last = skipped.at(-1)!;
      const committed = commits.find((each) => each.source === source && each.offset > last.offset!);
      // A consumer can even commit an input that has not been written yet.
      const heldNs = Math.min(last.sentNs, (committed?.timeNs ?? Infinity) - observationLagNs);
      const hasEnded = interruptions.some(
        ({ fromNs, toNs }) => heldNs < toNs && fromNs < (next.first?.timeNs ?? Infinity) + overtakenNs,
      );
      // The next consumer has resumed at the committed offset.
      if (!hasEnded || committed === undefined || (overtakenNs === 0 && committed.offset > next.offset!))
        return [];
      explained += skipped.length;
      return [{ source, committedOffset: committed.offset, outputOffset: skipped[0]!.offset! }];
    }),
  );
  return explained > lost.length / 2 ? sortByFirstInput(found, lost[0])[0] : undefined;
}
