/**
 * Causes that the members of the group show: one stayed for too long, or one left although nothing had
 * happened to its instance.
 */
import { ceilMs, nsPerMs } from '../../../model/history/measures/time.ts';
import { type GroupState, observationLagNs } from '../measure/group-history.ts';
import { findSessionMs } from '../measure/wire-history.ts';
import type { Cause, CauseEvidence } from './cause.ts';

/** A session timeout of 10 s, which is a common choice, stays well below this. */
export const longSessionNs = 20_000 * nsPerMs;
/** A consumer that closes leaves its group at once. */
const lateLeaveNs = 5_000 * nsPerMs;
/**
 * A consumer that restarts after an error has kept up until then. A slow one is behind by at least this much.
 */
const slowFromNs = 4_000 * nsPerMs;
/** A service that fails closes its consumer shortly before its process exits. */
const exitWithinNs = 1_000 * nsPerMs;

/**
 * The states in which a member of the previous state is missing. A static member that was replaced has not
 * left.
 */
const listDepartures = (states: readonly GroupState[]): GroupState[] =>
  states.filter(({ members }, index) =>
    states[index - 1]?.members.some(({ name }) => members.every((member) => member.name !== name)),
  );

/**
 * The member of an instance that had ended stayed in the group, and a partition had no output until it was
 * removed.
 */
export function findLateLeaves({ states, interruptions, stalls, wire, isHttp }: CauseEvidence): Cause[] {
  const departures = listDepartures(states);
  const causes = interruptions.flatMap(({ instance, by, fromNs, toNs }): Cause[] => {
    const leftNs = departures.find(({ timeNs }) => timeNs > fromNs)?.timeNs;
    if (leftNs === undefined || leftNs - toNs < (by === 'SIGTERM' ? lateLeaveNs : longSessionNs)) return [];
    // If the instance is also the API, inputs begin to wait only when its successor accepts them.
    const latestNs = isHttp ? (toNs + leftNs) / 2 : toNs + observationLagNs;
    const hasWaited = stalls.some(
      (stall) => stall.fromNs < latestNs && stall.toNs > leftNs - observationLagNs,
    );
    const kind = by === 'SIGTERM' ? 'no-leave' : 'long-session';
    return hasWaited
      ? [{ kind, instance, waitedMs: ceilMs(leftNs - toNs), ...(wire && { sessionMs: findSessionMs(wire) }) }]
      : [];
  });
  return causes.sort((a, b) => b.waitedMs! - a.waitedMs!);
}

/**
 * A member left while all instances were running and its inputs had been waiting for seconds, and the group
 * got a member back.
 */
export function findRemovedMembers({ states, interruptions, inputs }: CauseEvidence): Cause[] {
  const [departure] = listDepartures(states);
  if (departure === undefined) return [];
  const leftNs = departure.timeNs;
  if (interruptions.some(({ fromNs }) => fromNs < leftNs + exitWithinNs)) return [];
  const isBack = states.some(
    ({ timeNs, members }) => timeNs > leftNs && members.length > departure.members.length,
  );
  const wasBehind = inputs.some(
    ({ sentNs, first }) =>
      sentNs < leftNs - slowFromNs && first !== undefined && first.timeNs > leftNs - observationLagNs,
  );
  return isBack && wasBehind ? [{ kind: 'slow-handler' }] : [];
}

/** The service is stuck, and its group has no members, although its instances are running. */
export function findStoppedConsumer({ states, interruptions, isStuck }: CauseEvidence): Cause[] {
  const hasStopped = isStuck && interruptions.length === 0 && states.at(-1)?.members.length === 0;
  return hasStopped ? [{ kind: 'consumer-stopped' }] : [];
}

/** Instances exited by themselves after the fault. While the store is away, that is a correct reaction. */
export function findCrashes({ interruptions, storeOutages, faultNs, wire }: CauseEvidence): Cause[] {
  const exits = interruptions.filter(({ by, toNs }) => by === 'exit' && toNs > faultNs);
  if (exits.length === 0 || storeOutages.length > 0) return [];
  const exitNs = exits[0]!.toNs;
  // The requests that the service gave up are those that its exit cut short.
  const failed = wire?.requests.filter(
    ({ outcome, toNs }) =>
      !['ok', 'gave-up'].includes(outcome) && toNs < exitNs && toNs > exitNs - exitWithinNs,
  );
  const [api, other] = new Set(failed?.map(({ api }) => api));
  return [{ kind: 'crashed', exits: exits.length, ...(api && !other && { api }) }];
}

/** Kafka Connect has announced a delay, and no output came until it was over, or until the run ended. */
export function findDelayedTasks({ taskDelays = [], stalls, endNs }: CauseEvidence): Cause[] {
  const delay = taskDelays.find(({ timeNs, delayMs }) => {
    const untilNs = Math.min(endNs, timeNs + delayMs * nsPerMs) - observationLagNs;
    return stalls.some(({ fromNs, toNs }) => fromNs < timeNs && toNs > untilNs);
  });
  return delay ? [{ kind: 'delayed-tasks', waitedMs: delay.delayMs }] : [];
}
