import { z } from 'zod';
import { getMsSinceEffect, trackInjection } from './faults.ts';
import type { Fold } from './fold.ts';
import { type Leadership, trackLeaders } from './leaders.ts';
import { findReturnNs } from './recovery.ts';
import { ms, msOrNull, recoveryStep, sinceMethodBegan } from './schema.ts';
import { ceilMs } from './time.ts';
import type { PartitionAvailability } from './windows.ts';

/**
 * A controller epoch is the epoch of the KRaft quorum leader, or the controller epoch in ZooKeeper mode. Only
 * an epoch above all earlier ones is a change, because an isolated broker may still report an old one. The
 * epoch is read four times a second: two faster changes count as one.
 */
export const controllers = z
  .object({
    changes: sinceMethodBegan('Number of times that the controller epoch increased'),
    electedMs: recoveryStep('a controller with a higher epoch was elected', { isOptional: true }),
    servesMs: recoveryStep('admin requests succeeded again', { observedBy: 'admin' }),
    loadingMs: msOrNull(
      'Time from the election of the new controller (electedMs) until admin requests succeeded again (servesMs); null if one of these times is null, or if the requests succeeded before the election',
    ),
    epochs: z
      .array(
        z.object({
          atMs: ms('When this controller epoch was first seen, counted from the start of the run'),
          node: z
            .string()
            .nullable()
            .describe('The node that was the active controller in this epoch; null if unknown'),
          epoch: z.int(),
        }),
      )
      .describe('All controller epochs, in order'),
  })
  .describe('Changes of the active controller');
export type Controllers = z.output<typeof controllers>;

interface ControllersOptions {
  /**
   * Returns the availability of admin requests. Called for the result only. Missing without an admin probe.
   */
  administration?: (() => PartitionAvailability | undefined) | undefined;
}

export function measureControllers({ administration }: ControllersOptions = {}): Fold<Controllers> {
  const marks = trackInjection();
  const epochs: Controllers['epochs'] = [];
  /** By node type: during a migration, brokers and controllers report different epochs. */
  const highest = new Map<string | undefined, number>();
  let changes = 0;
  let electedNs: number | undefined;
  let firstServedNs: number | undefined;

  return {
    add(entry) {
      const { stepNs: lastStepNs, sinceNs: lastSinceNs = Infinity } = marks.result();
      marks.add(entry);
      const { beganNs, stepNs, sinceNs = Infinity } = marks.result();
      // An earlier step, such as a rolling restart, elects controllers as well.
      if (stepNs !== lastStepNs) electedNs = undefined;
      if (sinceNs !== lastSinceNs) firstServedNs = undefined;
      if (entry.type === 'operation') {
        if (entry.kind !== 'administer' || entry.outcome !== 'ok') return;
        if (entry.invokedNs >= sinceNs) firstServedNs ??= entry.completedNs;
        return;
      }
      // A second migration after a full rollback has a new quorum, whose epochs start again.
      if (entry.kind === 'action' && entry.what === 'revert' && entry.node === undefined)
        highest.delete('controller');
      if (entry.kind !== 'controller' || entry.epoch === null) return;
      const { node, epoch, timeNs } = entry;
      const nodeType = node?.replace(/-\d+$/, '');
      if (epoch <= (highest.get(nodeType) ?? -Infinity)) return;
      highest.set(nodeType, epoch);
      epochs.push({ atMs: ceilMs(timeNs), node, epoch });
      // The first epoch may be much older than its first observation.
      if (epochs.length === 1 || beganNs === undefined) return;
      changes++;
      electedNs ??= timeNs;
    },
    result() {
      const injection = marks.result();
      const electedMs = getMsSinceEffect(injection, electedNs);
      const servesMs = getMsSinceEffect(
        injection,
        findReturnNs(injection, administration?.(), firstServedNs),
      );
      const isLoadingSeen = electedMs !== null && servesMs !== null && servesMs >= electedMs;
      return {
        changes: injection.beganNs === undefined || epochs.length === 0 ? null : changes,
        electedMs,
        servesMs,
        loadingMs: isLoadingSeen ? servesMs - electedMs : null,
        epochs: [...epochs],
      };
    },
  };
}

/**
 * Some elections show how Kafka chooses a leader: the old leader left the ISR, at least two replicas stayed
 * in it, and the first of them in the replica list does not have the smallest id.
 */
export const replication = z
  .object({
    isrShrinks: sinceMethodBegan('Number of ISR shrinks'),
    leaderChanges: sinceMethodBegan(
      'Number of times that a partition got a different leader with a higher epoch',
    ),
    decisiveElections: sinceMethodBegan(
      'Number of leader elections that show how Kafka chooses a leader, because the first in-sync replica in the replica list was not the in-sync replica with the smallest broker id',
    ),
    electedFirstInList: sinceMethodBegan(
      'Number of the elections in decisiveElections that were won by the first in-sync replica in the replica list',
    ),
    electedSmallestId: sinceMethodBegan(
      'Number of the elections in decisiveElections that were won by the in-sync replica with the smallest broker id',
    ),
  })
  .describe('Changes of leaders and ISRs');
export type Replication = z.output<typeof replication>;

export function measureReplication(): Fold<Replication> {
  const marks = trackInjection();
  const leaders = trackLeaders();
  let isrShrinks = 0;
  let leaderChanges = 0;
  let hasReplicaLists = false;
  const elections = { decisiveElections: 0, electedFirstInList: 0, electedSmallestId: 0 };

  return {
    add(entry) {
      marks.add(entry);
      if (entry.type === 'event' && entry.kind === 'leadership')
        hasReplicaLists ||= entry.replicas !== undefined;
      const change = leaders.add(entry);
      if (marks.result().beganNs === undefined || change === undefined) return;
      const { before, now, replacedLeader } = change;
      if (now.isr.length < before.isr.length) isrShrinks++;
      if (replacedLeader === null) return;
      leaderChanges++;
      const candidates = findCandidates(replacedLeader, before, now);
      if (candidates === undefined) return;
      elections.decisiveElections++;
      if (now.leader === candidates.firstInList) elections.electedFirstInList++;
      if (now.leader === candidates.smallestId) elections.electedSmallestId++;
    },
    result() {
      const isKnown = marks.result().beganNs !== undefined && leaders.isKnown();
      const unknown = { decisiveElections: null, electedFirstInList: null, electedSmallestId: null };
      if (!isKnown) return { isrShrinks: null, leaderChanges: null, ...unknown };
      return { isrShrinks, leaderChanges, ...(hasReplicaLists ? elections : unknown) };
    },
  };
}

/**
 * The replica that each rule would elect; undefined if both rules elect the same one, the old leader is still
 * in sync, or an election in between was missed.
 */
function findCandidates(
  oldLeader: number,
  before: Leadership,
  { isr, leaderEpoch }: Leadership,
): { firstInList: number; smallestId: number } | undefined {
  if (leaderEpoch !== before.leaderEpoch + 1 || isr.includes(oldLeader)) return undefined;
  const inSync = (before.replicas ?? []).filter((id) => before.isr.includes(id) && isr.includes(id));
  const [firstInList, smallestId] = [inSync[0], Math.min(...inSync)];
  return firstInList === undefined || firstInList === smallestId ? undefined : { firstInList, smallestId };
}
