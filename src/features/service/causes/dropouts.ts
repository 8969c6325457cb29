import { formatDuration, pluralize } from '../../../base/text/words.ts';
import { ceilMs, getLengthNs, nsPerMs, overlap } from '../../../model/history/measures/time.ts';
import { listDepartures, observationLagNs } from '../measure/group-history.ts';
import { listFailedDials, listRefusals, sliceNs } from '../measure/wire-history.ts';
import { listFetchedSources } from '../progress/progress.ts';
import type { CauseDeclarations, Finding } from './cause.ts';
import { type CauseEvidence, isGroupUndisturbed, searchRequests, type WireEvidence } from './evidence.ts';
import { findUncovered, reactionNs, slowRequestNs, traceStall } from './trace-stall.ts';

/**
 * A consumer that restarts after an error has kept up until then. A slow one is behind by at least this much.
 */
const slowFromNs = 4_000 * nsPerMs;
/** A service that fails closes its consumer shortly before its process exits. */
const exitWithinNs = 1_000 * nsPerMs;

/** An instance or its consumer dropped out: it exited, froze, or fell behind. */
export const dropoutCauses = {
  crashed: {
    explains: 'wait',
    // No retry reaches a broker at its old address, so the delivery timeout ends the service sooner or later.
    yieldsTo: ['old-address'],
    find: findCrashes,
    word: ({ exits = 0, api }) => ({
      action: 'Handle the error that ends the service',
      evidence: `the service exited by itself ${pluralize(exits, 'time')}${api ? `, just after a failed ${api} request` : ''}`,
      advice:
        'Requests fail in every failover and restart of a broker, so the service must retry them until Kafka is back.',
      remedies: api === 'Produce' ? ['retry-send', 'survive-error'] : ['survive-error'],
    }),
  },
  frozen: {
    explains: 'wait',
    find: searchRequests(findFreeze),
    word: ({ instance, waitedMs = 0 }) =>
      instance === undefined
        ? {
            action: 'Find out why the service froze',
            evidence: `the service was frozen or blocked: it sent no request for ${formatDuration(waitedMs)}, not even a heartbeat, although Kafka was available and no request had failed`,
            advice:
              'Look for a long garbage collection, CPU throttling, swapping, or a suspended process. In Node.js and asyncio, a handler that blocks the event loop has the same effect, and so has a slow handler that does not call heartbeat() in kafkajs.',
          }
        : {
            action: 'Let another instance take over from a frozen one',
            evidence: `the fault froze instance ${instance}, and no other instance sent a request for ${formatDuration(waitedMs)}`,
            advice:
              'Run at least two instances, and let a liveness check restart an instance that no longer responds.',
          },
  },
  'slow-handler': {
    explains: 'wait',
    yieldsTo: ['leaves-at-rebalance', 'frozen'],
    find: findRemovedMember,
    word: () => ({
      action: 'Keep the consumer in its group while it handles records',
      evidence:
        'a consumer dropped out of the group although its instance was running, which is typical of a handler that is slower than max.poll.interval.ms, or of a process that gets too little CPU time',
      advice:
        'Each batch must be finished before the group gives up on its consumer, so take fewer records at a time, or allow more time.',
      remedies: ['slow-handler'],
      otherwise:
        'If the log shows that the service closed its consumer after an error, fix that error instead.',
    }),
  },
} as const satisfies CauseDeclarations;

/** Instances exited by themselves after the fault. While the store is away, that is a correct reaction. */
function findCrashes(evidence: CauseEvidence): Finding | undefined {
  const { interruptions, storeOutages, hasClusterFault, faultNs, wire } = evidence;
  const exits = interruptions.filter(({ by, toNs }) => by === 'exit' && toNs > faultNs);
  if (!hasClusterFault || exits.length === 0 || storeOutages.length > 0) return undefined;
  const exitNs = exits[0]!.toNs;
  // An exit does not explain the stall before it.
  if (exitNs >= (traceStall(evidence)?.toNs ?? Infinity)) return undefined;
  // The requests that the service gave up are those that its exit cut short.
  const failed = wire?.requests.filter(
    ({ outcome, toNs }) =>
      !['ok', 'gave-up'].includes(outcome) && toNs < exitNs && toNs > exitNs - exitWithinNs,
  );
  const [api, other] = new Set(failed?.map(({ api }) => api));
  return { exits: exits.length, ...(api && !other && { api }) };
}

/** A consumer that was working fell silent for most of the stall, from its beginning on, and then resumed. */
function findFreeze(evidence: WireEvidence): Finding | undefined {
  const { wire, inputs, interruptions, isStuck } = evidence;
  const stall = traceStall(evidence)?.unexplained;
  if (stall === undefined || isStuck || listFetchedSources(evidence.progress).length === 0) return undefined;
  const silence = findUncovered(stall, [...wire.requests, ...listFailedDials(wire)]);
  const isLong = getLengthNs(silence) > Math.max(reactionNs, getLengthNs(stall) / 2);
  if (!isLong || silence.fromNs > stall.fromNs + reactionNs) return undefined;
  // If the test machine stalls, no inputs are sent either.
  const middle = { fromNs: silence.fromNs + slowRequestNs, toNs: silence.toNs - slowRequestNs };
  if (!inputs.some(({ sentNs }) => sentNs > middle.fromNs && sentNs < middle.toNs)) return undefined;

  const waitedMs = ceilMs(getLengthNs(silence));
  const last = interruptions.findLast(({ fromNs }) => fromNs < silence.toNs);
  if (last?.by === 'SIGSTOP' && last.fromNs > stall.fromNs - reactionNs)
    return { instance: last.instance, waitedMs };
  // Any of these can make a running client wait, or try a broker without leaving a trace.
  const lastRequestNs = wire.requests.findLast(({ toNs }) => toNs <= silence.fromNs)?.toNs ?? 0;
  const onset = { fromNs: lastRequestNs - reactionNs, toNs: silence.fromNs + sliceNs };
  const hasOtherReason =
    wire.requests.some(
      (each) => (each.outcome !== 'ok' || each.api === 'LeaveGroup') && overlap(each, onset),
    ) ||
    [...listRefusals(wire), ...listFailedDials(wire), ...evidence.storeOutages].some((each) =>
      overlap(each, onset),
    );
  return last !== undefined || hasOtherReason ? undefined : { waitedMs };
}

/**
 * A member left while all instances were running and its inputs had been waiting for seconds, and the group
 * got a member back.
 */
function findRemovedMember(evidence: CauseEvidence): Finding | undefined {
  const { states, interruptions, inputs } = evidence;
  const [departure] = listDepartures(states);
  if (departure === undefined || !isGroupUndisturbed(evidence)) return undefined;
  const leftNs = departure.timeNs;
  if (interruptions.some(({ fromNs }) => fromNs < leftNs + exitWithinNs)) return undefined;
  const isBack = states.some(
    ({ timeNs, members }) => timeNs > leftNs && members.length > departure.members.length,
  );
  const wasBehind = inputs.some(
    ({ sentNs, first }) =>
      sentNs < leftNs - slowFromNs && first !== undefined && first.timeNs > leftNs - observationLagNs,
  );
  return isBack && wasBehind ? {} : undefined;
}
