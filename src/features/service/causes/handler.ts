import { pluralize } from '../../../base/text/words.ts';
import { nsPerMs, overlap } from '../../../model/history/measures/time.ts';
import { commandSource } from '../endpoint.ts';
import { type OddRecordKind, oddRecordNames } from '../odd-records.ts';
import { type CauseDeclarations, type Finding, type FindingOf, select, type Wording } from './cause.ts';
import { type CauseEvidence, isGroupUndisturbed } from './evidence.ts';
import { countInputs, describeEarlyCommit, describeRecord } from './phrases.ts';
import { listLost, traceLosses } from './trace-losses.ts';

const countLost =
  (fate: 'isDeleted' | 'isOverwritten') =>
  ({ lost }: CauseEvidence): Finding | undefined =>
    lost.some((each) => each[fate]) ? { inputs: lost.filter((each) => each[fate]).length } : undefined;

/** Causes of losses in the code that handles a record: in its API, its parser and its store. */
export const handlerCauses = {
  'results-deleted': {
    explains: 'damage',
    // Further results can have come and gone between two queries.
    accountsFor: 'all-losses',
    find: countLost('isDeleted'),
    word: (cause) => ({
      action: 'Keep stored results across a restart',
      evidence: `the results of ${countInputs(cause)} were in the store, disappeared at once, and did not return`,
      advice:
        'Check whether the service recreates its tables when it starts (in Hibernate, drop-and-create or create-drop), and whether the store keeps its data only in memory.',
    }),
  },
  overwritten: {
    explains: 'damage',
    // Further results can have gone back between two queries.
    accountsFor: 'all-losses',
    find: countLost('isOverwritten'),
    word: (cause) => ({
      action: 'Do not let the result of a key go back',
      evidence: `results went back to an earlier or lower value, which explains the loss of at least ${countInputs(cause)}`,
      advice:
        'An older record must not replace a newer one: handle the records of a key in order, or store a version and update only if it is higher. A count or a sum must continue from its stored value, also after a restart or a rebalance.',
    }),
  },
  'early-answer': {
    explains: 'damage',
    find: (evidence) => findUnrelayedInputs(evidence) ?? select('early-answer', traceLosses)(evidence),
    word: wordEarlyAnswer,
  },
  'invalid-record': {
    explains: 'damage',
    // The crashes at an invalid record explain whatever else happens to the group.
    accountsFor: 'everything',
    find: findInvalidRecord,
    word: wordInvalidRecord,
  },
  'no-timeout': {
    explains: 'endless-wait',
    // A handler that waits for ever also stops fetching, and drops out of its group.
    accountsFor: 'everything',
    isSymptom: true,
    find: findEndlessCall,
    word: ({ dependencies = 'the store' }) => ({
      action: `Set a timeout for each call to ${dependencies}`,
      evidence: `a response of ${dependencies} never arrived, and the service has been stuck since then`,
      advice:
        'A failover or a firewall can drop a connection without an error, and most drivers and HTTP clients then wait for ever. Set a timeout on the client side that is shorter than --patience, such as a socket or read timeout, and retry on a new connection. A statement timeout on the server does not help.',
    }),
  },
  'swallowed-error': {
    explains: 'damage',
    find: select('swallowed-error', findStoreLosses),
    word: (cause) =>
      cause.dependencies
        ? {
            action: `Do not skip a record when a call to ${cause.dependencies} fails`,
            evidence: `the service skipped at least ${countInputs(cause)} while its calls to ${cause.dependencies} failed`,
            advice:
              'A connection error does not make a record invalid, even if a deserializer reports it. The record must be retried, or the service must exit without committing its offset.',
            remedies: ['keep-failed-record'],
          }
        : {
            action: 'Do not skip a record after a failed write to the store',
            evidence: `the service skips a record when the write to its store fails: it skipped at least ${countInputs(cause)} while the store failed`,
            advice:
              'A failed write must be retried until it succeeds, or the service must exit without committing the offset. Many frameworks skip a record after a few attempts, so check the error handler of yours.',
            remedies: ['keep-failed-record'],
            otherwise:
              'If the service does retry, check that it marks a record as processed in the same transaction as its result.',
          },
  },
  'commit-before-store': {
    explains: 'damage',
    yieldsTo: ['swallowed-error', 'commit-out-of-order'],
    claims: ['an instance ended'],
    find(evidence) {
      const inOutage = select('commit-before-store', findStoreLosses)(evidence);
      // The advice for an early commit, which is to use transactions, does not help with a store.
      const early = evidence.hasStore ? select('early-commit', traceLosses)(evidence) : undefined;
      return early && !early.hasOpenWrite ? early : inOutage;
    },
    word: (cause) => ({
      // From outside, a commit during a write looks like one after the write has timed out.
      action: 'Commit an offset only after its write has succeeded',
      evidence: `offsets are committed although the result is not in the store: ${cause.source === undefined ? `when an instance ended, the store was away, and the next instance skipped ${countInputs(cause)}` : describeEarlyCommit(cause)}`,
      advice:
        'An offset must be committed only after the store has confirmed the write. If a framework commits for you, your handler must not return or acknowledge the record before that. A write that fails or times out must be retried, because skipping its record has the same effect.',
      remedies: ['commit-after-handling', 'no-auto-commit'],
    }),
  },
} as const satisfies CauseDeclarations;

/** The API accepted inputs that are not in the topic behind it. */
function findUnrelayedInputs({ lost, relay }: CauseEvidence): Finding | undefined {
  const { length } = lost.filter(({ isRelayed }) => !isRelayed);
  const origin = lost.some(({ source }) => source === commandSource) && { isOfCommand: true };
  return relay !== undefined && length > 0 ? { source: relay, inputs: length, ...origin } : undefined;
}

function wordEarlyAnswer(cause: Finding): Wording {
  if (cause.instance !== undefined)
    return {
      action: 'Keep each input until Kafka has acknowledged its record',
      evidence: `${cause.source} lacks ${countInputs(cause)} that had been accepted around the time when instance ${cause.instance} ended, and its successor did not send them`,
      advice:
        'An accepted input must survive a restart. Answer its request, or save the position in its file, only after Kafka has acknowledged the record. After a restart, resume at the saved position. If the service has to accept inputs earlier, it must buffer them on disk.',
    };
  if (cause.isOfCommand)
    return {
      action: 'Retry each input until Kafka has acknowledged its record',
      evidence: `${cause.source} lacks ${countInputs(cause)} for which the input command succeeded`,
      advice:
        'First check that the command exits with an error if its input is refused. The program that writes this topic must use acks=all, and must not skip a record that it could not send. If it already works this way, Kafka has lost the records: check min.insync.replicas and unclean.leader.election.enable of this topic.',
    };
  return {
    action: 'Answer a request only after Kafka has acknowledged its record',
    evidence: `the API answers before Kafka has safely stored the record: ${cause.source} lacks ${countInputs(cause)} that got a 2xx status`,
    advice:
      'Answer only after Kafka has acknowledged the record with acks=all, and return an error status if the send fails. To accept requests while Kafka is unavailable, use a transactional outbox. If you have one, its publisher must not skip a row that it could not send. If your API already waits, Kafka has lost the records: check min.insync.replicas and unclean.leader.election.enable of this topic.',
  };
}

/**
 * Inputs were lost while the store was away. If the service passed them without ever ending, it has ignored
 * an error. If it lost inputs only when it ended, it had committed them too early.
 */
function findStoreLosses(evidence: CauseEvidence): FindingOf<'swallowed-error' | 'commit-before-store'>[] {
  const { storeOutages, interruptions, hasApiOrCommandInput } = evidence;
  if (storeOutages.length === 0 || !isGroupUndisturbed(evidence)) return [];
  // The service is blamed only for inputs that are known to have reached it.
  const held = listLost(evidence).filter(({ input }) => input.isRelayed || !hasApiOrCommandInput);
  const losses = held.filter((span) => storeOutages.some((outage) => overlap(span, outage)));
  const skipped = losses.filter((span) => !interruptions.some((ending) => overlap(span, ending)));
  const first = skipped[0] ?? losses[0];
  const dependencies = storeOutages.find((outage) => first && overlap(first, outage))?.dependencies;
  if (skipped.length > 0) return [{ kind: 'swallowed-error', inputs: skipped.length, dependencies }];
  return first && dependencies === undefined ? [{ kind: 'commit-before-store', inputs: losses.length }] : [];
}

/** A blocked consumer leaves its group only after max.poll.interval.ms, which is minutes by default. */
const closesWithinNs = 60_000 * nsPerMs;

/** A response was lost without an error, and the service has neither exited nor closed its consumer since. */
function findEndlessCall({ storeOutages, isStuck, interruptions, wire }: CauseEvidence): Finding | undefined {
  const outage = storeOutages.at(-1);
  if (!isStuck || !outage?.hasSilentLoss) return undefined;
  const soon = { fromNs: outage.fromNs, toNs: outage.toNs + closesWithinNs };
  const hasClosed = wire?.requests.some((each) => each.api === 'LeaveGroup' && overlap(each, soon));
  if (hasClosed || interruptions.some(({ toNs }) => toNs > outage.fromNs)) return undefined;
  return outage.dependencies === undefined ? {} : { dependencies: outage.dependencies };
}

const adviceForOddRecords: Partial<Record<OddRecordKind, string>> = {
  tombstone: 'Producers write a null value to delete a key, so check for null before you parse the value.',
  keyless: 'The key of a record is optional, so check for null before you use it.',
  'empty-object': 'Valid JSON can lack any field, so validate a record before you use it.',
  'unknown-schema': 'If the registry answers that it does not know an id, a retry does not help.',
};

function wordInvalidRecord(cause: Finding): Wording {
  const { oddity = 'invalid', exits } = cause;
  const record = `${oddRecordNames[oddity].replace(/^an? /, 'the ')} at ${describeRecord(cause)}`;
  const ofParser = oddity !== 'keyless' && oddity !== 'empty-object' && oddity !== 'tombstone';
  const advice = `${oddity === 'invalid' ? 'An invalid' : 'Such a'} record must not block its partition. Let your handler, or the error handler of your framework, skip it or send it to a dead-letter topic (--dead-letters).`;
  return {
    action: oddity === 'invalid' ? 'Skip a record that cannot be parsed' : `Handle ${oddRecordNames[oddity]}`,
    evidence: exits
      ? `the service crashed ${pluralize(exits, 'time')} on ${record}`
      : `valid records are blocked or dropped together with ${record}`,
    advice: oddity in adviceForOddRecords ? `${adviceForOddRecords[oddity]} ${advice}` : advice,
    remedies: ofParser ? ['skip-invalid'] : [],
  };
}

/** Nothing came out behind an odd record, or its neighbours were lost with it. */
function findInvalidRecord(evidence: CauseEvidence): Finding | undefined {
  const { oddInputs, inputs, lost, isStuck, interruptions } = evidence;
  for (const { oddity, source, offset, timeNs } of oddInputs) {
    const isPassed = inputs.some(
      (each) => each.source === source && each.offset! > offset && each.copies > 0,
    );
    const hasLostNeighbour = lost.some(
      (each) => each.source === source && Math.abs(each.offset! - offset) === 1,
    );
    const exits = interruptions.filter(({ by, toNs }) => by === 'exit' && toNs > timeNs).length;
    if (oddity !== 'repeated' && ((isStuck && !isPassed) || hasLostNeighbour))
      return { source, offset, exits, ...(oddity !== 'invalid' && { oddity }) };
  }
  return undefined;
}
