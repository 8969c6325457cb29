/**
 * What the service waited for in its longest stall, from its own requests. Clients always have requests that
 * hang or fail in the background, so one counts only if the output resumed when it ended.
 */
import { greatest } from 'd3-array';
import { getLengthNs, nsPerMs, overlap, type Span } from '../../../model/history/measures/time.ts';
import { getTopic, isUnanswered, listFailedDials, type Requests, sliceNs } from '../measure/wire-history.ts';
import { listFetchedSources } from '../progress/progress.ts';
import { searchRequests, type WireEvidence } from './evidence.ts';

/** A healthy client needs up to this long for its backoff, new metadata, a connection and a rebalance. */
export const reactionNs = 5_000 * nsPerMs;
export const slowRequestNs = 2_000 * nsPerMs;

const groupApis = ['JoinGroup', 'SyncGroup'];
const heartbeatApis = ['Heartbeat', 'ConsumerGroupHeartbeat', 'StreamsGroupHeartbeat'];

export interface TracedStall extends Span {
  /** The slow requests that a broker did not answer, the latest first. */
  silent: Requests[];
  /** The slow requests that the coordinator held back during a rebalance, the latest first. */
  held: Requests[];
  /** The slow requests that a running broker answered with an error, the latest first. */
  failed: Requests[];
  /** The time before these requests, unless they fill most of the stall. */
  unexplained: Span | undefined;
}

/** @returns undefined unless the service stalled while Kafka and the store were available */
export const traceStall = searchRequests((evidence): TracedStall | undefined => {
  const stall = findOwnStall(evidence);
  if (stall === undefined) return undefined;
  const waits = traceWaits(stall, evidence);
  const { held = [], silent = [], failed = [] } = Object.groupBy(waits, (each) => classify(each, evidence));
  const before = { fromNs: stall.fromNs, toNs: waits.at(-1)?.fromNs ?? stall.toNs };
  const isExplained = getLengthNs(before) < getLengthNs(stall) / 2;
  return { ...stall, silent, held, failed, unexplained: isExplained ? undefined : before };
});

/** The time in which the service was running and asked Kafka for nothing, if that is most of the stall. */
export const findPause = searchRequests((evidence): Span | undefined => {
  const { wire, interruptions } = evidence;
  const stall = traceStall(evidence)?.unexplained;
  if (stall === undefined || interruptions.some(({ fromNs }) => fromNs < stall.toNs)) return undefined;
  const pause = findUncovered(stall, [...listWork(evidence), ...listFailedDials(wire)]);
  return getLengthNs(pause) < Math.max(reactionNs, getLengthNs(stall) / 2) ? undefined : pause;
});

/** Heartbeats continue during a backoff, but not after a consumer has stopped for good. */
export const listWork = ({ wire, isStuck }: WireEvidence): Requests[] =>
  wire.requests.filter(({ api }) => isStuck || !heartbeatApis.includes(api));

/** The longest part of `whole` that none of the `spans` covers. */
export function findUncovered(whole: Span, spans: readonly Span[]): Span {
  const parts: Span[] = [];
  let { fromNs } = whole;
  for (const span of spans.filter((each) => overlap(each, whole)).sort((a, b) => a.fromNs - b.fromNs)) {
    parts.push({ fromNs, toNs: span.fromNs });
    fromNs = Math.max(fromNs, span.toNs);
  }
  return greatest([...parts, { fromNs, toNs: whole.toNs }], getLengthNs)!;
}

/** The part of the longest stall in which Kafka and the store were available. */
function findOwnStall(evidence: WireEvidence): Span | undefined {
  const { stalls, inputs, outages, storeOutages, blockedOutputs, wire, faultNs } = evidence;
  const delays = inputs.flatMap(({ sentNs, first }) => (first ? { fromNs: sentNs, toNs: first.timeNs } : []));
  const longest = greatest(
    [...stalls, ...delays].filter(({ toNs }) => toNs > faultNs),
    getLengthNs,
  );
  if (longest === undefined) return undefined;
  const used = new Set([
    ...listFetchedSources(evidence.progress).map(getTopic),
    ...wire.requests.flatMap(({ topics = [] }) => topics),
  ]);
  const ofKafka = outages.filter(({ topic }) => !topic || used.has(topic) || topic.startsWith('__'));
  const own = findUncovered(longest, [...ofKafka, ...storeOutages, ...blockedOutputs]);
  return getLengthNs(own) > reactionNs ? omitLateRestart(own, evidence) : undefined;
}

/** If the service first exited when most of the stall was over, the requests before the exit explain it. */
function omitLateRestart(stall: Span, { interruptions, isStuck }: WireEvidence): Span {
  const exit = interruptions.find(({ by }) => by === 'exit');
  if (exit === undefined || isStuck || exit.toNs > stall.toNs) return stall;
  const before = { fromNs: stall.fromNs, toNs: exit.toNs };
  return getLengthNs(before) > Math.max(reactionNs, getLengthNs(stall) / 2) ? before : stall;
}

/** A broker that answered no SYN for most of this time. No request shows a wait for such a broker. */
export const findUnreachableBroker = (span: Span, { absences }: WireEvidence): string | undefined =>
  absences.find((each) => each.dropsSyns && getLengthNs(findUncovered(span, [each])) < getLengthNs(span) / 2)
    ?.broker;

const isToAbsentBroker = (request: Requests, { absences }: WireEvidence): boolean =>
  absences.some((each) => each.broker === request.broker && overlap(each, request));

/** A coordinator answers these requests only when all members have joined, or their sessions have expired. */
const isHeldByCoordinator = (request: Requests, { absences }: WireEvidence): boolean =>
  groupApis.includes(request.api) &&
  // A broker can serve requests before its healing is proved.
  !absences.some(
    ({ broker, fromNs, healingNs }) =>
      broker === request.broker && overlap({ fromNs, toNs: healingNs }, request),
  );

function classify(wait: Requests, evidence: WireEvidence): 'held' | 'silent' | 'failed' {
  if (isHeldByCoordinator(wait, evidence)) return 'held';
  return isUnanswered(wait) || isToAbsentBroker(wait, evidence) ? 'silent' : 'failed';
}

/** Goes back from the end of the stall, each time to the slow request that had just ended. */
function traceWaits(stall: Span, evidence: WireEvidence): Requests[] {
  const fetchWaitMs = Math.max(0, ...evidence.wire.clients.map(({ fetchWaitMs = 0 }) => fetchWaitMs));
  const slow = evidence.wire.requests.filter((each) => {
    const isLongPoll = each.api === 'Fetch' && getLengthNs(each) < fetchWaitMs * nsPerMs + sliceNs;
    if (isLongPoll || getLengthNs(each) < slowRequestNs) return false;
    return each.outcome !== 'ok' || isToAbsentBroker(each, evidence) || groupApis.includes(each.api);
  });
  const waits: Requests[] = [];
  for (let untilNs = stall.toNs; untilNs > stall.fromNs + slowRequestNs;) {
    const ended = slow.filter(({ fromNs, toNs, outcome }) => {
      const endNs = outcome === 'open' && evidence.isStuck ? stall.toNs : toNs;
      // An attempt to connect can follow a timeout, and takes less time with every known library.
      const gapNs = findUnreachableBroker({ fromNs: endNs, toNs: untilNs }, evidence) ? endNs - fromNs : 0;
      return fromNs < untilNs && endNs > untilNs - Math.max(reactionNs, gapNs) && endNs < untilNs + sliceNs;
    });
    // A rebalance can wait for another member's write. Otherwise, it outweighs whatever else hangs.
    const wait =
      greatest(
        ended.filter(({ api }) => api === 'Produce'),
        getLengthNs,
      ) ??
      ended.find((each) => isHeldByCoordinator(each, evidence)) ??
      greatest(ended, getLengthNs);
    if (wait === undefined) break;
    waits.push(wait);
    untilNs = wait.fromNs;
  }
  return waits;
}
