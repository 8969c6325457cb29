import { isDeepStrictEqual } from 'node:util';
import type { EventOf } from '../../../model/history/entry.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { nsPerMs, type Span } from '../../../model/history/measures/time.ts';
import type { InstanceSignal } from '../events.ts';

export type GroupState = EventOf<'pipeline-group'>;

/** From the signal until the instance had exited, or was frozen. */
export interface Interruption extends Span {
  instance: number;
  /** `exit` if the instance ended by itself. */
  by: InstanceSignal | 'exit';
}

/** From one state in which every input partition has a consumer to the next such state. */
export interface GroupChange extends Span {
  before: GroupState;
  /** The states that followed, up to and including the one that completed the change. */
  later: GroupState[];
  /** False if a static member has only taken over the partitions of its predecessor. */
  isRebalance: boolean;
}

export interface GroupHistory {
  /** Empty if the group is unknown. */
  states: GroupState[];
  changes: GroupChange[];
  commits: EventOf<'pipeline-committed'>[];
  interruptions: Interruption[];
  /** When an output partition was hidden behind a transaction that was then aborted. */
  blockedOutputs: Span[];
  oldWork?: EventOf<'old-work'> | undefined;
  caughtUp?: EventOf<'service-caught-up'> | undefined;
  /** When the observation ended. */
  untilNs: number;
}

/** The coordinator is polled, so a change can be recorded this much later than its effect on the output. */
export const observationLagNs = 500 * nsPerMs;

export function trackGroupHistory(): Fold<GroupHistory> {
  const states: GroupState[] = [];
  const commits: GroupHistory['commits'] = [];
  const interruptions: Interruption[] = [];
  const blockedOutputs: Span[] = [];
  const found: Omit<GroupHistory, 'changes'> = { states, commits, interruptions, blockedOutputs, untilNs: 0 };
  return {
    add(entry) {
      if (entry.type !== 'event') return;
      const toNs = entry.timeNs;
      found.untilNs = Math.max(found.untilNs, toNs);
      if (entry.kind === 'old-work') found.oldWork = entry;
      if (entry.kind === 'service-caught-up') found.caughtUp = entry;
      if (entry.kind === 'pipeline-group') states.push(entry);
      if (entry.kind === 'pipeline-committed') commits.push(entry);
      if (entry.kind === 'pipeline-interrupted')
        interruptions.push({ instance: entry.instance, by: entry.signal, fromNs: entry.signalledNs, toNs });
      if (entry.kind === 'pipeline-restarted')
        interruptions.push({ instance: entry.instance, by: 'exit', fromNs: toNs, toNs });
      if (entry.kind === 'output-blocked')
        blockedOutputs.push({ fromNs: toNs - entry.waitedMs * nsPerMs, toNs });
    },
    result: () => ({ ...found, changes: listChanges(states) }),
  };
}

export const findOwner = ({ members }: GroupState, source: string): string | undefined =>
  members.find(({ partitions }) => partitions.includes(source))?.id;

/**
 * Whether the consumer of a partition stayed in the group. With KIP-848, a consumer that drops out returns
 * with the same id.
 */
export const hasOwnerStayed = ({ before, later }: GroupChange, source: string): boolean =>
  later.every(({ members }) => members.some(({ id }) => id === findOwner(before, source)));

export const hasMoved = (change: GroupChange, source: string): boolean =>
  !hasOwnerStayed(change, source) ||
  findOwner(change.before, source) !== findOwner(change.later.at(-1)!, source);

/**
 * The states in which a member of the previous state is missing. A static member that was replaced has not
 * left.
 */
export const listDepartures = (states: readonly GroupState[]): GroupState[] =>
  states.filter(({ members }, index) =>
    states[index - 1]?.members.some(({ name }) => members.every((member) => member.name !== name)),
  );

const listAssigned = ({ members }: GroupState): string[] => members.flatMap(({ partitions }) => partitions);

const getAssignment = ({ members }: GroupState): object =>
  Object.fromEntries(members.map(({ name, partitions }) => [name, partitions]));

function listChanges(states: readonly GroupState[]): GroupChange[] {
  const changes: GroupChange[] = [];
  let settled: { state: GroupState; index: number } | undefined;
  for (const [index, state] of states.entries()) {
    // A cooperative rebalance is stable between its two rounds, while the revoked partitions have no
    // consumer.
    const isComplete = listAssigned(state).length >= (settled ? listAssigned(settled.state).length : 1);
    if (!state.isStable || !isComplete) continue;
    if (settled !== undefined) {
      const before = settled.state;
      const later = states.slice(settled.index + 1, index + 1);
      const isRebalance = later.some(
        (each) => !isDeepStrictEqual(getAssignment(before), getAssignment(each)),
      );
      changes.push({ before, later, fromNs: later[0]!.timeNs, toNs: state.timeNs, isRebalance });
    }
    settled = { state, index };
  }
  return changes;
}
