import { greatest, sum } from 'd3-array';
import { formatDuration } from '../../../base/text/words.ts';
import { ceilMs, getLengthNs, nsPerMs } from '../../../model/history/measures/time.ts';
import { listDepartures, observationLagNs } from '../measure/group-history.ts';
import { findSessionMs } from '../measure/wire-history.ts';
import { type CauseDeclarations, type Finding, type FindingOf, select } from './cause.ts';
import type { CauseEvidence } from './evidence.ts';
import { askForValues, describeSession } from './phrases.ts';
import { reactionNs, traceStall } from './trace-stall.ts';

/** A session timeout of 10 s, which is a common choice, stays well below this. */
const longSessionNs = 20_000 * nsPerMs;
/** A consumer that closes leaves its group at once. */
const lateLeaveNs = 5_000 * nsPerMs;
/** Brokers look for expired transactions every 10 s, so a timeout of 10 s takes up to 20 s. */
const longTransactionNs = 25_000 * nsPerMs;
/** The reader of the output notices an open transaction only when its fetch returns. */
const noticedWithinNs = 2_000 * nsPerMs;

/** The service waited for a transaction or a group member of an instance that had ended or frozen. */
export const endedInstanceCauses = {
  'open-transaction': {
    explains: 'timeout',
    find: findOpenTransaction,
    word: ({ instance, waitedMs = 0 }) => ({
      action: 'Shorten the transaction timeout',
      evidence: `the transaction timeout is long: after instance ${instance} had stopped, a transaction stayed open for ${formatDuration(waitedMs)}, and read_committed consumers could not read the output behind it, even that of other instances`,
      advice: `Shorten transaction.timeout.ms only if your transactions are much shorter, because an expired transaction is aborted. ${askForValues}`,
    }),
  },
  'long-session': {
    explains: 'timeout',
    yieldsTo: ['needs-broker'],
    find: (evidence) => findAwaitedSession(evidence) ?? select('long-session', findLateLeaves)(evidence),
    word: (cause) => ({
      action: "Shorten the consumer's session timeout",
      evidence: `${describeSession(cause)}: after instance ${cause.instance} had failed, its consumer ${describeStay(cause)}`,
      advice: `Shorten the session timeout, but keep it longer than the failover of the group coordinator. ${askForValues}`,
    }),
  },
  'no-leave': {
    explains: 'timeout',
    claims: ['the consumer was not closed'],
    find: select('no-leave', findLateLeaves),
    word: (cause) => ({
      action: 'Leave the group on shutdown',
      evidence: `the consumer does not leave its group on shutdown: after instance ${cause.instance} had exited, its consumer ${describeStay(cause)}`,
      advice:
        'After SIGTERM, the service must close its consumer before it exits. If a framework runs the consumer, turn on its graceful shutdown.',
      remedies: ['close-on-shutdown', 'leave-group'],
      otherwise:
        'Static members and Kafka Streams stay in the group on purpose. To use that, give each instance its own group.instance.id, and restart it with the same id before its session expires.',
    }),
  },
} as const satisfies CauseDeclarations;

const describeStay = ({ waitedMs = 0 }: Finding): string =>
  `stayed in the group for ${formatDuration(waitedMs)}, and its partitions waited for that long`;

/** A transaction was open when an instance ended or froze, and hid the output until it was aborted. */
function findOpenTransaction(evidence: CauseEvidence): Finding | undefined {
  if (evidence.hasClusterFault) return undefined;
  const found = evidence.blockedOutputs.flatMap(({ fromNs, toNs }) => {
    const ended = evidence.interruptions.find((each) => each.toNs > fromNs - noticedWithinNs);
    if (ended === undefined || toNs - ended.toNs < longTransactionNs) return [];
    return { instance: ended.instance, waitedMs: ceilMs(toNs - ended.toNs) };
  });
  return greatest(found, ({ waitedMs }) => waitedMs);
}

/** The coordinator held back a rebalance until the session of an instance that had failed was over. */
function findAwaitedSession(evidence: CauseEvidence): Finding | undefined {
  const { held = [] } = traceStall(evidence) ?? {};
  const sessionMs = findSessionMs(evidence.wire);
  if (sum(held, getLengthNs) < reactionNs || sessionMs === undefined) return undefined;
  const { toNs } = held[0]!;
  const ended = evidence.interruptions.find((each) => each.toNs < toNs);
  if (ended === undefined || ended.by === 'SIGTERM') return undefined;
  const [stayedNs, sessionNs] = [toNs - ended.toNs, sessionMs * nsPerMs];
  const isSession = Math.abs(stayedNs - sessionNs) < 2 * reactionNs;
  const isLong = Math.min(stayedNs, sessionNs) > longSessionNs;
  return isSession && isLong
    ? { instance: ended.instance, waitedMs: ceilMs(stayedNs), sessionMs }
    : undefined;
}

/**
 * The member of an instance that had ended stayed in the group, and a partition had no output until it was
 * removed.
 */
function findLateLeaves(evidence: CauseEvidence): FindingOf<'long-session' | 'no-leave'>[] {
  const { states, interruptions, stalls, wire, hasApiOrCommandInput, hasClusterFault, hasGroupRequestFault } =
    evidence;
  const departures = listDepartures(states);
  const found = interruptions.flatMap(({ instance, by, fromNs, toNs }) => {
    // A fault can have lost the heartbeats of others, or the request with which the consumer left.
    if (hasClusterFault || (by === 'SIGTERM' && hasGroupRequestFault)) return [];
    const leftNs = departures.find(({ timeNs }) => timeNs > fromNs)?.timeNs;
    if (leftNs === undefined || leftNs - toNs < (by === 'SIGTERM' ? lateLeaveNs : longSessionNs)) return [];
    // If the instance is also the API, inputs begin to wait only when its successor accepts them.
    const latestNs = hasApiOrCommandInput ? (toNs + leftNs) / 2 : toNs + observationLagNs;
    const hasWaited = stalls.some(
      (stall) => stall.fromNs < latestNs && stall.toNs > leftNs - observationLagNs,
    );
    if (!hasWaited) return [];
    const kind = by === 'SIGTERM' ? ('no-leave' as const) : ('long-session' as const);
    return { kind, instance, waitedMs: ceilMs(leftNs - toNs), sessionMs: findSessionMs(wire) };
  });
  return found.sort((a, b) => b.waitedMs - a.waitedMs);
}
