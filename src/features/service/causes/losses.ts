/** Why the service skipped inputs, or failed to write their outputs. */
import { formatCount } from '../../../base/text/words.ts';
import { type CauseDeclarations, type Finding, select, type Wording } from './cause.ts';
import { countInputs, describeEarlyCommit, describeRecord } from './phrases.ts';
import { traceLosses } from './trace-losses.ts';

export const lossCauses = {
  'commit-out-of-order': {
    explains: 'damage',
    yieldsTo: ['swallowed-error'],
    claims: ['an instance ended'],
    isAboutCommits: true,
    find: select('commit-out-of-order', traceLosses),
    word: (cause) => ({
      action: 'Commit an offset only when all earlier records are finished',
      evidence: `the service finishes the records of a partition out of order: ${describeEarlyCommit(cause)}`,
      advice:
        'A commit covers all earlier records of its partition. Commit only up to the oldest unfinished record, or handle the records of a partition one after the other.',
    }),
  },
  'early-commit': {
    explains: 'damage',
    yieldsTo: ['swallowed-error', 'commit-before-store'],
    claims: ['an instance ended'],
    isAboutCommits: true,
    find: select('early-commit', traceLosses),
    word: (cause) => ({
      action: 'Wait for each send before its offset is committed',
      evidence: `offsets are committed before ${cause.hasOpenWrite ? 'Kafka has acknowledged the output' : 'the output is written'}: ${describeEarlyCommit(cause)}`,
      advice:
        'Commit only after Kafka has acknowledged the output, and check every send for errors. If a framework commits for you, your handler must not return or acknowledge the record before that.',
      remedies: ['await-send', 'commit-after-handling', 'no-auto-commit'],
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
    claims: ['one process passed the record'],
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
  'skipped-after-restart': {
    explains: 'damage',
    claims: ['an instance ended'],
    find: select('skipped-after-restart', traceLosses),
    word: (cause) => ({
      action: 'Resume at the committed offset',
      evidence: `the group had committed offset ${formatCount(cause.committedOffset!)} when an instance ended, but the output resumed at ${describeRecord(cause)}`,
      advice:
        'The consumer must keep its group id, must not seek when a partition is assigned, and must handle the records of its first poll.',
    }),
  },
  'skipped-record': {
    explains: 'damage',
    yieldsTo: ['swallowed-error', 'commit-before-store'],
    claims: ['one process passed the record'],
    find: select('skipped-record', traceLosses),
    word: (cause) => ({
      action: 'Find where the service drops a record',
      evidence: `the service fetched ${describeRecord(cause)}, and committed past it without a result`,
      advice:
        'Search its log for the lost ids. Look for code that discards fetched records, and for an error that your code or your framework only logs.',
      remedies: ['keep-failed-record', 'keep-failed-send'],
    }),
  },
} as const satisfies CauseDeclarations;

function wordDroppedSend(cause: Finding): Wording {
  const { broker, error, source, committedOffset, outputOffset = 0, isReread } = cause;
  const failure = error ? `${broker} rejected a write with ${error}` : `writes to ${broker} failed`;
  if (committedOffset === undefined)
    return {
      action: 'Do not continue after a failed send',
      evidence: `${failure}, and the service kept running, but never wrote ${countInputs(cause)} that it had accepted at that time`,
      advice:
        'Check the result of every send. The service must keep an input, and retry its send, until Kafka has acknowledged the record. If a client waits for an answer, the service can refuse the input instead.',
      remedies: ['retry-send'],
    };
  return {
    action: isReread
      ? 'Do not skip a record after a failed send'
      : 'Retry a failed send, or rewind to its record',
    evidence: `${failure}, and the output for offset ${formatCount(outputOffset)} of ${source} was not written, but the service ${isReread ? 'fetched that record again and ' : ''}committed offset ${formatCount(committedOffset)}`,
    // Requests do not show whether the service has noticed the error, so the advice must hold either way.
    advice: isReread
      ? 'If the service skips duplicates, let it remember a record only after Kafka has acknowledged the output. If it gives a record up after some attempts, let it retry until the send succeeds.'
      : 'If the result of a send is an error, the service must retry the send, or rewind to the failed record. Catching the error and skipping the commit is not enough: the consumer has moved on, so its next commit covers the failed record too.',
    remedies: [
      'keep-failed-send',
      isReread ? 'keep-failed-record' : 'rewind-after-failed-send',
      // No setting makes a library retry a write that the broker has rejected for good.
      ...(error ? [] : (['retry-send'] as const)),
    ],
  };
}
