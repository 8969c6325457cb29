/**
 * Causes that the committed offsets show: they were ahead of the output, or behind it when a partition
 * changed hands.
 */

import { type GroupChange, hasMoved, hasOwnerStayed, observationLagNs } from '../measure/group-history.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import type { Cause, CauseEvidence } from './cause.ts';

const groupBySource = (inputs: readonly JudgedInput[]): [string, JudgedInput[]][] => [
  ...Map.groupBy(
    inputs.filter(({ offset }) => offset !== undefined).sort((a, b) => a.offset! - b.offset!),
    ({ source }) => source,
  ),
];

const sortByDistance = (causes: Cause[]): Cause[] => {
  const getDistance = (cause: Cause) => Math.abs(cause.committedOffset! - cause.outputOffset!);
  return causes.sort((a, b) => getDistance(b) - getDistance(a));
};

/**
 * An instance ended while the committed offset was ahead of the output, and the inputs in between were lost.
 * They must be most of the lost inputs, because a service that drops single records also commits their
 * offsets.
 */
export function findEarlyCommits({ inputs, lost, commits, interruptions }: CauseEvidence): Cause[] {
  const isLost = new Set(lost);
  let explained = 0;
  const causes = groupBySource(inputs).flatMap(([source, own]) =>
    own.flatMap((next, index): Cause[] => {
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
        ({ fromNs, toNs }) => heldNs < toNs && fromNs < (next.first?.timeNs ?? Infinity),
      );
      // The next consumer has resumed at the committed offset.
      if (!hasEnded || committed === undefined || committed.offset > next.offset!) return [];
      explained += skipped.length;
      return [
        {
          kind: 'early-commit',
          source,
          committedOffset: committed.offset,
          outputOffset: skipped[0]!.offset!,
        },
      ];
    }),
  );
  return explained > lost.length / 2 ? sortByDistance(causes) : [];
}

/**
 * After a change of the group, a consumer resumed at the committed offset, and repeated everything that had
 * been output since.
 */
export function findMissingCommits(evidence: CauseEvidence): Cause[] {
  const { inputs, changes, commits } = evidence;
  const causes = groupBySource(inputs).flatMap(([source, own]) => {
    const repeatedAfter = own.map((input) => findRepeatingChange(input, changes));
    return changes.flatMap((change): Cause[] => {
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
  });
  return sortByDistance(causes);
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
): Cause['kind'] | undefined {
  const earlier = interruptions.filter(({ fromNs }) => fromNs < change.toNs);
  // A frozen instance repeats the records that it held when it resumes, whatever it has committed.
  if (earlier.some(({ by }) => by === 'SIGSTOP')) return undefined;
  if (hasOwnerStayed(change, source)) return 'no-commit-on-rebalance';
  const reasons = new Set(earlier.filter(({ fromNs }) => fromNs > change.before.timeNs).map(({ by }) => by));
  if (reasons.size === 0) return undefined;
  if (!reasons.has('SIGTERM')) return 'crash-before-commit';
  return reasons.size === 1 ? 'no-commit-on-shutdown' : undefined;
}
