import { formatCount } from '../../../base/text/words.ts';
import { overlap } from '../../../model/history/measures/time.ts';
import { type GroupChange, hasMoved, hasOwnerStayed, observationLagNs } from '../measure/group-history.ts';
import { groupBySource, type JudgedInput } from '../measure/ledger.ts';
import { hasFrozenCommits } from '../progress/commit-lags.ts';
import { findHighest, getPartition, listCommits } from '../progress/progress.ts';
import { type CauseDeclarations, type Finding, type FindingOf, select, sortByFirstInput } from './cause.ts';
import { type CauseEvidence, searchRequests, type WireEvidence } from './evidence.ts';
import { acceptDuplicates, countInputs, describeOffsets, useTransactions } from './phrases.ts';
import { listWrites } from './trace-losses.ts';

const rewinds = ['rewind', 'changing-group', 'never-commits'] as const;

/** Why inputs came out twice, or in another order. */
export const duplicateCauses = {
  'not-idempotent': {
    explains: 'damage',
    find({ oddInputs, hasStore, inputs, isExactlyOnce }) {
      const { length } = inputs.filter(({ copies }) => copies > 1);
      // Kafka's transactions cover neither a store nor a record that is in the topic twice.
      const needsIdempotence = hasStore || oddInputs.some(({ oddity }) => oddity === 'repeated');
      return isExactlyOnce && needsIdempotence && length > 0 ? { inputs: length } : undefined;
    },
    word: (cause) => ({
      action: 'Make the write idempotent',
      evidence: `the write is not idempotent: ${countInputs(cause)} had more than one result`,
      advice:
        'Recognize the id of a record that was already handled, for example with a unique key and INSERT … ON CONFLICT DO NOTHING. For a call to an API, send that id as an idempotency key.',
      otherwise: `${acceptDuplicates}.`,
    }),
  },
  'commit-too-low': {
    explains: 'damage',
    yieldsTo: rewinds,
    isAboutCommits: true,
    find: select('commit-too-low', findMissingCommits),
    word: (cause) => ({
      action: 'Commit the offset of the next record',
      evidence: `the last commit before the shutdown was one too low: ${describeOffsets(cause)}`,
      advice: 'A consumer resumes at the committed offset, so commit the offset of the last record plus 1.',
    }),
  },
  'no-commit-on-shutdown': {
    explains: 'damage',
    yieldsTo: rewinds,
    isAboutCommits: true,
    find: select('no-commit-on-shutdown', findMissingCommits),
    word: (cause) => ({
      action: 'Commit on shutdown',
      evidence: `offsets are not committed on shutdown: after an instance had received SIGTERM, ${describeOffsets(cause)}`,
      advice:
        'After SIGTERM, the service must finish its current records, flush its producer and commit before it exits. If a framework runs the consumer, turn on its graceful shutdown.',
      remedies: ['close-on-shutdown'],
    }),
  },
  'no-commit-on-rebalance': {
    explains: 'damage',
    // A consumer that has dropped out of its group cannot commit, and may crash because of that.
    yieldsTo: [...rewinds, 'slow-handler'],
    isAboutCommits: true,
    find: select('no-commit-on-rebalance', findMissingCommits),
    word: (cause) => ({
      action: 'Commit when a partition is revoked',
      evidence: `offsets are not committed when a rebalance revokes a partition: ${describeOffsets(cause)}`,
      advice:
        'Before a consumer gives up a partition, the offsets of its finished records must be committed. If your library or framework cannot do that, let it commit more often.',
      remedies: ['commit-on-revoke'],
    }),
  },
  'crash-before-commit': {
    explains: 'damage',
    yieldsTo: [...rewinds, 'slow-handler', 'not-idempotent'],
    claims: ['an instance ended', 'offsets are committed outside of transactions'],
    find: (evidence) =>
      select('crash-before-commit', findMissingCommits)(evidence) ?? findRereadAfterCrash(evidence),
    word: (cause) => ({
      ...useTransactions,
      evidence: `an instance crashed between its output and its commit: ${cause.isReread ? describeReread(cause) : describeOffsets(cause)}`,
      otherwise: cause.isReread
        ? 'If your results do not depend on how often a record is processed, this crash does not explain them.'
        : `${acceptDuplicates}.`,
    }),
  },
  'retried-out-of-order': {
    explains: 'damage',
    find: searchRequests(findRetriesOutOfOrder),
    word: () => ({
      action: 'Keep retried writes in order',
      evidence:
        'writes of the output failed, and the producer is not idempotent, so later writes could overtake them',
      advice:
        'Send a record only after the previous one with its key was acknowledged, or send in order with an idempotent producer.',
      remedies: ['keep-order'],
      otherwise: 'If the order does not matter, use --any-order.',
    }),
  },
} as const satisfies CauseDeclarations;

type MissingCommit = FindingOf<
  'commit-too-low' | 'no-commit-on-shutdown' | 'no-commit-on-rebalance' | 'crash-before-commit'
>;

/**
 * After a change of the group, a consumer resumed at the committed offset, and repeated everything that had
 * been output since.
 */
function findMissingCommits(evidence: CauseEvidence): MissingCommit[] {
  const { inputs, changes, commits, hasClusterFault, hasGroupRequestFault, isExactlyOnce } = evidence;
  // If the committed offsets have stopped advancing, a shutdown or a rebalance is not the cause.
  if (hasClusterFault || hasFrozenCommits(evidence.progress)) return [];
  const found = groupBySource(inputs)
    .flatMap(([source, own]) => {
      const repeatedAfter = own.map((input) => findRepeatingChange(input, changes));
      return changes.flatMap((change): MissingCommit[] => {
        const [from, to] = [repeatedAfter.indexOf(change), repeatedAfter.lastIndexOf(change)];
        if (from === -1 || !own.slice(from, to).every(({ copies }) => copies > 1)) return [];
        // A producer that retries also writes duplicates, but they do not begin at a committed offset.
        const committed = commits.findLast(
          (each) => each.source === source && each.offset <= own[from]!.offset!,
        );
        if (committed === undefined || committed.offset <= (own[from - 1]?.offset ?? -1)) return [];
        const kind = explainChange(evidence, change, source);
        const offsets = { committedOffset: committed.offset, outputOffset: own[to]!.offset! + 1 };
        return kind === undefined ? [] : [{ kind, source, ...offsets }];
      });
    })
    .flatMap((each, _, all) =>
      each.kind === 'no-commit-on-shutdown' ? checkShutdown(each, all, evidence) : each,
    );
  const firstRepeated = inputs.find(({ copies }) => copies > 1);
  // With at-least-once delivery, duplicates after a crash are no mistake. Neither is a commit that a fault
  // has blocked, but transactions would have prevented the duplicates even so.
  return sortByFirstInput(found, firstRepeated).filter(({ kind }) =>
    kind === 'crash-before-commit' ? isExactlyOnce : !hasGroupRequestFault,
  );
}

/**
 * A service that has committed its last record, or has committed after SIGTERM, does commit on shutdown.
 * @param all what was repeated in all partitions
 */
function checkShutdown(
  found: MissingCommit,
  all: readonly MissingCommit[],
  { progress, interruptions, inputs }: CauseEvidence,
): MissingCommit[] {
  // A periodic commit can be one record behind too, but then it came before that record.
  const isOneTooLow = ({ source, committedOffset, outputOffset }: MissingCommit): boolean => {
    const commit = listCommits(getPartition(progress, source!)).find(
      ({ offset }) => offset === committedOffset,
    );
    const last = inputs.find((each) => each.source === source && each.offset === committedOffset);
    return outputOffset! - committedOffset! === 1 && (commit?.atNs ?? 0) > (last?.sentNs ?? Infinity);
  };
  if (all.length > 1 && all.every(isOneTooLow)) return [{ ...found, kind: 'commit-too-low' }];
  const shutdowns = interruptions.filter(({ by }) => by === 'SIGTERM');
  const hasCommitted = getPartition(progress, found.source!)
    .readers.flatMap(({ ownCommits, failedCommits }) => [...ownCommits, ...failedCommits])
    .filter(({ offset }) => offset === found.committedOffset)
    .some(({ atNs }) => shutdowns.some(({ fromNs, toNs }) => fromNs <= atNs && atNs <= toNs));
  return hasCommitted ? [] : [found];
}

/**
 * Of the changes between the first two outputs of an input, the first that moved its partition, or else the
 * last.
 */
function findRepeatingChange(
  { source, first, secondNs }: JudgedInput,
  changes: readonly GroupChange[],
): GroupChange | undefined {
  if (secondNs === undefined) return undefined;
  const between = changes.filter(
    ({ fromNs, toNs }) => first!.timeNs < toNs && fromNs - observationLagNs < secondNs,
  );
  return between.find((change) => hasMoved(change, source)) ?? between.at(-1);
}

/** Why the consumer of a partition gave it up. */
function explainChange(
  { interruptions }: CauseEvidence,
  change: GroupChange,
  source: string,
): MissingCommit['kind'] | undefined {
  const earlier = interruptions.filter(({ fromNs }) => fromNs < change.toNs);
  // A frozen instance repeats the records that it held when it resumes, whatever it has committed.
  if (earlier.some(({ by }) => by === 'SIGSTOP')) return undefined;
  if (hasOwnerStayed(change, source)) return 'no-commit-on-rebalance';
  const reasons = new Set(earlier.filter(({ fromNs }) => fromNs > change.before.timeNs).map(({ by }) => by));
  if (reasons.size === 0) return undefined;
  if (!reasons.has('SIGTERM')) return 'crash-before-commit';
  return reasons.size === 1 ? 'no-commit-on-shutdown' : undefined;
}

const describeReread = ({ source, committedOffset = 0, offset = 0 }: Finding): string =>
  `it had fetched ${source} up to offset ${formatCount(offset)}, and the service read it again from offset ${formatCount(committedOffset)}, so a count or a sum can include these records twice`;

/**
 * For a check function or a count, the outputs name no input, so only the fetches show repeated work: an
 * instance wrote after its last commit and crashed, and its successor went back to that commit.
 */
const findRereadAfterCrash = searchRequests((evidence) => {
  const { wire, progress, interruptions, isRejectedByCheck, isExactlyOnce, inputs } = evidence;
  const isTooHigh = isExactlyOnce && inputs.some((each) => each.isInterchangeable && each.copies > 1);
  const hasTransactions = wire.clients.some(({ transactionMs }) => transactionMs !== undefined);
  if (!(isRejectedByCheck || isTooHigh) || hasTransactions) return undefined;
  const writes = wire.requests.filter(({ api, outcome }) => api === 'Produce' && outcome === 'ok');
  for (const { by, toNs: crashNs } of interruptions) {
    if (by !== 'SIGKILL' && by !== 'exit') continue;
    const writtenNs = writes.findLast(({ fromNs }) => fromNs < crashNs)?.fromNs ?? -Infinity;
    for (const partition of progress.partitions) {
      const { source, fetched, readers } = partition;
      const resumed = readers.flatMap(({ told }) => told).find(({ atNs }) => atNs > crashNs);
      const commit = listCommits(partition).find(({ offset }) => offset === resumed?.offset);
      const offset = findHighest(fetched, crashNs);
      if (commit && offset > commit.offset && commit.atNs < writtenNs)
        return { source, committedOffset: commit.offset, offset, isReread: true };
    }
  }
  return undefined;
});

/** Without idempotence, a later write can overtake one that is retried. */
function findRetriesOutOfOrder(evidence: WireEvidence): Finding | undefined {
  const { reordered, wire } = evidence;
  if (wire.clients.some(({ isIdempotent }) => isIdempotent)) return undefined;
  const { failed } = listWrites(evidence);
  // A handler that works in parallel also changes the order while nothing fails.
  const wasRetried = ({ sentNs, first }: JudgedInput): boolean =>
    failed.some((each) => overlap(each, { fromNs: sentNs, toNs: first!.timeNs }));
  return reordered.length > 0 && reordered.every(wasRetried) ? { inputs: reordered.length } : undefined;
}
