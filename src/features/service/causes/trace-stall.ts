/**
 * What the service waited for while Kafka was available, from its own requests. Clients always have requests
 * that hang or fail in the background, so one counts only if the output resumed when it ended.
 */
import { ceilMs, getLengthNs, nsPerMs, overlap, type Span } from '../../../model/history/measures/time.ts';
import {
  findSessionMs,
  getTopic,
  isUnanswered,
  listRefusals,
  type Requests,
  sliceNs,
} from '../measure/wire-history.ts';
import type { Cause, WireEvidence } from './cause.ts';
import { longSessionNs } from './ended-instance.ts';

/** A healthy client needs up to this long for its backoff, new metadata, a connection and a rebalance. */
const reactionNs = 5_000 * nsPerMs;
const slowRequestNs = 2_000 * nsPerMs;
/** After a shorter wait, it can be chance that the service recovered together with the broker. */
const longAbsenceNs = 20_000 * nsPerMs;
/** So many attempts at the same broker are no longer the normal way to notice its failure. */
const manyAttempts = 3;

const groupApis = ['JoinGroup', 'SyncGroup'];
const lookupApis = ['Metadata', 'FindCoordinator'];
const heartbeatApis = ['Heartbeat', 'ConsumerGroupHeartbeat', 'StreamsGroupHeartbeat'];

export function findWaitCauses(evidence: WireEvidence): Cause[] {
  const stall = findOwnStall(evidence);
  if (stall === undefined) return [];
  const onlyAsked = findOnlyAskedBroker(stall, evidence);
  if (onlyAsked) return [onlyAsked];
  const waits = traceWaits(stall, evidence);
  const { ofGroup = [], silent = [] } = Object.groupBy(waits, (each) =>
    isHeldByCoordinator(each, evidence) ? 'ofGroup' : 'silent',
  );
  const isExplained = (waits.at(-1)?.fromNs ?? Infinity) < stall.toNs - getLengthNs(stall) / 2;
  // A shorter timeout does not help a client that returns to the same broker after each one.
  const isInVain = Map.groupBy(silent, ({ api }) => api)
    .values()
    .some(({ length }) => length >= manyAttempts);
  const neededBroker = isExplained && !isInVain ? undefined : findNeededBroker(stall, evidence);
  if (neededBroker) return [neededBroker];
  const rest = { ...stall, toNs: waits.at(-1)?.fromNs ?? stall.toNs };
  const other = isExplained ? undefined : (findStaleBroker(rest, evidence) ?? findPause(rest, evidence));
  return [other, toSilentBroker(silent), toGroupWait(ofGroup, evidence)].filter((each) => each !== undefined);
}

const findLongest = <T extends Span>(spans: readonly T[]): T | undefined =>
  spans.toSorted((a, b) => getLengthNs(b) - getLengthNs(a))[0];

/** The longest part of `whole` that none of the `spans` covers. */
function findUncovered(whole: Span, spans: readonly Span[]): Span {
  const parts: Span[] = [];
  let { fromNs } = whole;
  for (const span of spans.filter((each) => overlap(each, whole)).sort((a, b) => a.fromNs - b.fromNs)) {
    parts.push({ fromNs, toNs: span.fromNs });
    fromNs = Math.max(fromNs, span.toNs);
  }
  return findLongest([...parts, { fromNs, toNs: whole.toNs }])!;
}

/** The part of the longest stall in which Kafka and the store were available. */
function findOwnStall(evidence: WireEvidence): Span | undefined {
  const { stalls, inputs, outages, storeOutages, blockedOutputs, wire, faultNs } = evidence;
  const delays = inputs.flatMap(({ sentNs, first }) => (first ? { fromNs: sentNs, toNs: first.timeNs } : []));
  const longest = findLongest([...stalls, ...delays].filter(({ toNs }) => toNs > faultNs));
  if (longest === undefined) return undefined;
  const used = new Set([
    ...wire.fetches.map(({ source }) => getTopic(source)),
    ...wire.requests.flatMap(({ topics = [] }) => topics),
  ]);
  const ofKafka = outages.filter(({ topic }) => !topic || used.has(topic) || topic.startsWith('__'));
  const own = findUncovered(longest, [...ofKafka, ...storeOutages, ...blockedOutputs]);
  return getLengthNs(own) > reactionNs ? own : undefined;
}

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

/** Goes back from the end of the stall, each time to the slow request that had just ended. */
function traceWaits(stall: Span, evidence: WireEvidence): Requests[] {
  const fetchWaitMs = Math.max(0, ...evidence.wire.clients.map(({ fetchWaitMs = 0 }) => fetchWaitMs));
  const slow = evidence.wire.requests.filter((each) => {
    const isLongPoll = each.api === 'Fetch' && getLengthNs(each) < fetchWaitMs * nsPerMs + sliceNs;
    if (isLongPoll || getLengthNs(each) < slowRequestNs) return false;
    return isUnanswered(each) || isToAbsentBroker(each, evidence) || groupApis.includes(each.api);
  });
  const waits: Requests[] = [];
  for (let untilNs = stall.toNs; untilNs > stall.fromNs + slowRequestNs; ) {
    const ended = slow.filter(({ fromNs, toNs, outcome }) => {
      const endNs = outcome === 'open' && evidence.isStuck ? stall.toNs : toNs;
      return fromNs < untilNs && endNs > untilNs - reactionNs && endNs < untilNs + sliceNs;
    });
    // A rebalance can wait for another member's write. Otherwise, it outweighs whatever else hangs.
    const wait =
      findLongest(ended.filter(({ api }) => api === 'Produce')) ??
      ended.find((each) => isHeldByCoordinator(each, evidence)) ??
      findLongest(ended);
    if (wait === undefined) break;
    waits.push(wait);
    untilNs = wait.fromNs;
  }
  return waits;
}

function toSilentBroker(waits: readonly Requests[]): Cause | undefined {
  const longest = findLongest(waits);
  if (longest === undefined) return undefined;
  const { broker, api, outcome } = longest;
  const waitedMs = ceilMs(getLengthNs(longest));
  return {
    kind: 'silent-broker',
    broker,
    api,
    waitedMs,
    hasGivenUp: outcome === 'gave-up',
    attempts: waits.length,
  };
}

/** @param waits the latest first */
function toGroupWait(waits: readonly Requests[], { wire, interruptions }: WireEvidence): Cause | undefined {
  const waitedNs = waits.reduce((sum, each) => sum + getLengthNs(each), 0);
  if (waitedNs < reactionNs) return undefined;
  const [sessionMs, { toNs }] = [findSessionMs(wire), waits[0]!];
  const ended = interruptions.find((each) => each.toNs < toNs);
  if (ended === undefined) {
    // A member that outlasts its session is alive, and only busy.
    const isBusy = getLengthNs(findLongest(waits)!) > (sessionMs ?? 0) * nsPerMs + reactionNs;
    return isBusy ? undefined : { kind: 'slow-rebalance', waitedMs: ceilMs(waitedNs), sessionMs };
  }
  // The coordinator has waited for the member that the instance left behind.
  const stayedNs = toNs - ended.toNs;
  const isSession = sessionMs !== undefined && Math.abs(stayedNs - sessionMs * nsPerMs) < 2 * reactionNs;
  if (!isSession || ended.by === 'SIGTERM' || Math.min(stayedNs, sessionMs * nsPerMs) <= longSessionNs)
    return undefined;
  return { kind: 'long-session', instance: ended.instance, waitedMs: ceilMs(stayedNs), sessionMs };
}

/** Connections and requests to the broker that failed. */
function countAttempts(broker: string, span: Span, { wire }: WireEvidence): number {
  const isOwn = (each: { broker: string }, atNs: number): boolean =>
    each.broker === broker && atNs > span.fromNs && atNs < span.toNs;
  const dials = wire.connections.reduce((sum, each) => sum + (isOwn(each, each.timeNs) ? each.failed : 0), 0);
  const requests = wire.requests.filter((each) => each.outcome !== 'ok' && isOwn(each, each.toNs));
  // One attempt can be both.
  return Math.max(
    dials,
    requests.reduce((sum, { count }) => sum + count, 0),
  );
}

/** The output resumed only when the broker was back, although others had long taken over its work. */
function findNeededBroker(stall: Span, evidence: WireEvidence): Cause | undefined {
  const absence = evidence.absences.find(
    ({ fromNs, healingNs, toNs }) =>
      healingNs - Math.max(fromNs, stall.fromNs) > longAbsenceNs &&
      healingNs < stall.toNs &&
      stall.toNs < toNs + 2 * reactionNs,
  );
  // After a crash, the service may have waited for its earlier session instead.
  if (absence === undefined || evidence.isStuck || evidence.interruptions.length > 0) return undefined;
  const { broker } = absence;
  const attempts = countAttempts(broker, stall, evidence);
  return { kind: 'needs-broker', broker, attempts, waitedMs: ceilMs(getLengthNs(stall)) };
}

/** The service sent all its lookups of leaders or coordinators to a broker that did not respond. */
function findOnlyAskedBroker(stall: Span, { absences, wire, isStuck }: WireEvidence): Cause | undefined {
  const absence = absences.find(
    ({ fromNs, healingNs }) =>
      healingNs - Math.max(fromNs, stall.fromNs) > longAbsenceNs && healingNs < stall.toNs,
  );
  if (absence === undefined || isStuck) return undefined;
  const { broker, healingNs } = absence;
  for (const api of lookupApis) {
    const lookups = wire.requests.filter(
      (each) => each.api === api && each.toNs > stall.fromNs && each.toNs < healingNs,
    );
    const attempts = lookups.length;
    if (attempts >= manyAttempts && lookups.every((each) => each.broker === broker && isUnanswered(each)))
      return { kind: 'needs-broker', broker, api, attempts, waitedMs: ceilMs(getLengthNs(stall)) };
  }
  return undefined;
}

/** The service kept trying the former leader or coordinator, and asked for the new one late or never. */
function findStaleBroker(stall: Span, evidence: WireEvidence): Cause | undefined {
  // Healthy clients limit how often they ask, franz-go for example to once in 5 s.
  if (getLengthNs(stall) < 2 * reactionNs) return undefined;
  const { wire, isStuck } = evidence;
  const early = { fromNs: stall.fromNs, toNs: stall.toNs - slowRequestNs };
  const hasAsked = (api: string): boolean =>
    wire.requests.some((each) => each.api === api && each.outcome === 'ok' && overlap(each, early));
  const late = wire.told.find(({ about, atNs }) => {
    const api = getTopic(about) === about ? 'FindCoordinator' : 'Metadata';
    return atNs > early.toNs && atNs < stall.toNs && !hasAsked(api);
  });
  if (isStuck ? lookupApis.some(hasAsked) : late === undefined) return undefined;
  const [worst] = [...new Set(wire.requests.map(({ broker }) => broker))]
    .map((broker) => ({ broker, attempts: countAttempts(broker, stall, evidence) }))
    .sort((a, b) => b.attempts - a.attempts);
  const found = { kind: 'stale-broker', source: late?.about, waitedMs: ceilMs(getLengthNs(stall)) } as const;
  if (worst!.attempts >= manyAttempts) return { ...found, ...worst };
  // A process that sent nothing to any broker may have been frozen or blocked.
  if (getLengthNs(findUncovered(stall, wire.requests)) > getLengthNs(stall) / 2) return undefined;
  const dead = listRefusals(wire).find(({ fromNs, toNs }) => fromNs < early.fromNs && toNs > early.toNs);
  return dead && late && evidence.interruptions.length === 0 ? { ...found, broker: dead.broker } : undefined;
}

/** The service was running, and asked Kafka for nothing. */
function findPause(stall: Span, { wire, interruptions, isStuck }: WireEvidence): Cause | undefined {
  if (interruptions.some(({ fromNs }) => fromNs < stall.toNs)) return undefined;
  const work = wire.requests.filter(({ api }) => isStuck || !heartbeatApis.includes(api));
  const dials = wire.connections.flatMap(({ failed, timeNs }) =>
    failed > 0 ? { fromNs: timeNs - sliceNs, toNs: timeNs } : [],
  );
  const pause = findUncovered(stall, [...work, ...dials]);
  if (getLengthNs(pause) < Math.max(reactionNs, getLengthNs(stall) / 2)) return undefined;
  const waitedMs = ceilMs(getLengthNs(pause));
  if (isStuck) return { kind: 'consumer-stopped', waitedMs };
  // Without an error, the service is rather busy with the records that it has.
  const lastNs = work.findLast(({ toNs }) => toNs <= pause.fromNs)?.toNs ?? 0;
  const isAfterError = work.some(
    ({ outcome, toNs }) => outcome !== 'ok' && toNs <= lastNs && toNs > lastNs - slowRequestNs,
  );
  const hasUnseenDials = listRefusals(wire).some((each) => overlap(each, pause));
  return isAfterError && !hasUnseenDials ? { kind: 'backoff', waitedMs } : undefined;
}
