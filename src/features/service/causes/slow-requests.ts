import { greatest, max, sum } from 'd3-array';
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import { ceilMs, getLengthNs, nsPerMs, overlap } from '../../../model/history/measures/time.ts';
import { findSessionMs, isLeave, listRefusals } from '../measure/wire-history.ts';
import type { CauseDeclarations, Finding } from './cause.ts';
import { type CauseEvidence, searchRequests, type WireEvidence } from './evidence.ts';
import { askForValues, describeSession } from './phrases.ts';
import { findPause, listWork, reactionNs, slowRequestNs, traceStall } from './trace-stall.ts';

/** The service waited for a response, or paused between two requests. */
export const slowRequestCauses = {
  'silent-broker': {
    explains: 'timeout',
    yieldsTo: ['needs-broker'],
    find: findSilentBroker,
    word: ({ broker, api, waitedMs = 0, attempts = 1, hasGivenUp }) => ({
      action: 'Give up on a silent broker sooner',
      evidence: `the service waited ${formatDuration(waitedMs)} for ${broker} to answer its ${api} request${hasGivenUp ? '' : ' without closing the connection'}${attempts > 1 ? `, and also waited for ${pluralize(attempts - 1, 'other request')}` : ''}`,
      advice: `Shorten the timeouts for requests and connections. ${askForValues}`,
    }),
  },
  'slow-rebalance': {
    explains: 'timeout',
    yieldsTo: ['slow-handler', 'needs-broker'],
    find: findSlowRebalance,
    word: (cause) => ({
      action: "Fit the consumer's session timeout to Kafka's failover",
      evidence: `the consumer joined its group again, and the coordinator waited ${formatDuration(cause.waitedMs!)} for the previous members${cause.sessionMs ? `; ${describeSession(cause)}` : ''}`,
      advice: `A consumer that joins as a new member has to wait until its own earlier session has expired. ${askForValues}`,
    }),
  },
  'slow-error': {
    explains: 'wait',
    yieldsTo: ['slow-handler', 'needs-broker', 'repeated-error'],
    find: findSlowErrors,
    word: ({ broker, api, error, waitedMs = 0, attempts = 1 }) => ({
      action: `Find out why ${broker} answered with ${error}`,
      evidence: `the service waited ${formatDuration(waitedMs)} for ${pluralize(attempts, `${api} request`)}, which ${broker} answered with ${error}`,
      advice: 'The broker was running, but could not serve the request. Its log may show what it waited for.',
    }),
  },
  backoff: {
    explains: 'wait',
    yieldsTo: ['slow-handler', 'needs-broker', 'stale-broker', 'connect-wait'],
    find: searchRequests(findBackoff),
    word: ({ waitedMs = 0 }) => ({
      action: 'Retry sooner after an error',
      evidence: `the service neither fetched nor wrote for ${formatDuration(waitedMs)}, although Kafka was available`,
      advice: 'Limit the pause between retries, in the library and in your own code.',
    }),
  },
} as const satisfies CauseDeclarations;

function findSilentBroker(evidence: CauseEvidence): Finding | undefined {
  const { silent = [] } = traceStall(evidence) ?? {};
  const longest = greatest(silent, getLengthNs);
  if (longest === undefined) return undefined;
  const { broker, api, outcome } = longest;
  const waitedMs = ceilMs(getLengthNs(longest));
  return { broker, api, waitedMs, hasGivenUp: outcome === 'gave-up', attempts: silent.length };
}

/** Requests of one kind took most of the stall, and each ended with the same error. */
function findSlowErrors(evidence: CauseEvidence): Finding | undefined {
  const stall = traceStall(evidence);
  const longest = greatest(stall?.failed ?? [], getLengthNs);
  if (stall === undefined || longest === undefined) return undefined;
  const { broker, api, outcome } = longest;
  const alike = stall.failed.filter(
    (each) => each.broker === broker && each.api === api && each.outcome === outcome,
  );
  const waitedNs = sum(alike, getLengthNs);
  if (waitedNs < getLengthNs(stall) / 2) return undefined;
  return { broker, api, error: outcome, waitedMs: ceilMs(waitedNs), attempts: alike.length };
}

/** The coordinator held back a rebalance, although no instance had ended. */
function findSlowRebalance(evidence: CauseEvidence): Finding | undefined {
  const { held = [] } = traceStall(evidence) ?? {};
  const [waitedNs, sessionMs] = [sum(held, getLengthNs), findSessionMs(evidence.wire)];
  if (waitedNs < reactionNs || evidence.interruptions.some(({ toNs }) => toNs < held[0]!.toNs))
    return undefined;
  // A member that outlasts its session is alive, and only busy.
  const isBusy = max(held, getLengthNs)! > (sessionMs ?? 0) * nsPerMs + reactionNs;
  // After its members have left, a group only waits for group.initial.rebalance.delay.ms.
  const leaves = evidence.wire?.requests.filter(isLeave) ?? [];
  const hasLeft = leaves.some(({ toNs }) =>
    held.some(({ fromNs }) => toNs <= fromNs && fromNs - toNs < reactionNs),
  );
  return isBusy || hasLeft ? undefined : { waitedMs: ceilMs(waitedNs), sessionMs };
}

function findBackoff(evidence: WireEvidence): Finding | undefined {
  const pause = findPause(evidence);
  if (pause === undefined || evidence.isStuck) return undefined;
  // Without an error, the service is rather busy with the records that it has.
  const work = listWork(evidence);
  const lastNs = work.findLast(({ toNs }) => toNs <= pause.fromNs)?.toNs ?? 0;
  const isAfterError = work.some(
    ({ outcome, toNs }) => outcome !== 'ok' && toNs <= lastNs && toNs > lastNs - slowRequestNs,
  );
  const hasUnseenDials = listRefusals(evidence.wire).some((each) => overlap(each, pause));
  return isAfterError && !hasUnseenDials ? { waitedMs: ceilMs(getLengthNs(pause)) } : undefined;
}
