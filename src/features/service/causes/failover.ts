import { sum } from 'd3-array';
import { formatDuration, pluralize } from '../../../base/text/words.ts';
import { ceilMs, getLengthNs, nsPerMs, overlap, type Span } from '../../../model/history/measures/time.ts';
import { countRequests, getTopic, isUnanswered, listRefusals } from '../measure/wire-history.ts';
import type { CauseDeclarations, Finding } from './cause.ts';
import { searchRequests, type WireEvidence } from './evidence.ts';
import {
  findUncovered,
  findUnreachableBroker,
  reactionNs,
  slowRequestNs,
  type TracedStall,
  traceStall,
} from './trace-stall.ts';

/** After a shorter wait, it can be chance that the service recovered together with the broker. */
const longAbsenceNs = 20_000 * nsPerMs;
/** So many attempts at the same broker are no longer the normal way to notice its failure. */
const manyAttempts = 3;
const lookupApis = ['Metadata', 'FindCoordinator'];

/** The service did not follow Kafka's failover to the new leader or coordinator. */
export const failoverCauses = {
  'connect-wait': {
    explains: 'timeout',
    yieldsTo: ['consumer-stopped', 'repeated-error', 'slow-handler'],
    find: searchRequests((evidence) => {
      const stall = traceStall(evidence)?.unexplained;
      if (stall === undefined || evidence.isStuck || evidence.interruptions.length > 0) return undefined;
      const broker = findUnreachableBroker(stall, evidence);
      return broker === undefined ? undefined : { broker, waitedMs: ceilMs(getLengthNs(stall)) };
    }),
    word: ({ broker, waitedMs = 0 }, library) => ({
      action: 'Set a timeout for connecting to a broker',
      evidence: `the service waited ${formatDuration(waitedMs)}, probably for a connection to ${broker}: that broker answered no SYN, and no request explains the wait`,
      advice: `Without a timeout for connecting, Linux keeps trying for about two minutes. If the service has a short timeout already, it keeps returning to the same broker; then try a newer version of ${library}.`,
    }),
  },
  'needs-broker': {
    explains: 'endless-wait',
    yieldsTo: ['connect-wait'],
    find: searchRequests((evidence) => {
      const stall = traceStall(evidence);
      if (stall === undefined || evidence.isStuck) return undefined;
      return findOnlyAskedBroker(stall, evidence) ?? findNeededBroker(stall, evidence);
    }),
    word: ({ broker, api, attempts = 0, waitedMs = 0 }, library) =>
      api
        ? {
            action: 'Ask another broker if one does not respond',
            evidence: `the service sent ${attempts} ${api} requests to ${broker}, which accepted connections but did not respond, and none to another broker`,
            advice: 'No timeout ends this wait. Check that the service has all bootstrap servers.',
            remedies: ['avoid-first-broker'],
          }
        : {
            action: `Try a newer version of ${library}`,
            evidence: `the output resumed only when ${broker} was back, ${formatDuration(waitedMs)} after the other brokers had taken over${attempts > 1 ? `; the service tried ${broker} ${pluralize(attempts, 'time')} meanwhile` : ''}`,
            advice:
              'No timeout explains this wait, so it can last for as long as a broker is down. Also check that the service uses all bootstrap servers, and let it exit when it makes no progress.',
          },
  },
  'stale-broker': {
    explains: 'wait',
    yieldsTo: ['consumer-stopped', 'old-address', 'repeated-error', 'needs-broker', 'connect-wait'],
    find: searchRequests(findStaleBroker),
    word: ({ broker, source, attempts = 0, waitedMs = 0 }, library) => ({
      action: 'Look for the new leader or coordinator after an error',
      evidence:
        attempts === 0
          ? `the service asked which broker had taken over from ${broker} only ${formatDuration(waitedMs)} after the failover`
          : `the service tried ${broker} ${pluralize(attempts, 'time')} in the ${formatDuration(waitedMs)} after the failover, and ${source ? 'only then asked' : 'never asked'} which broker had taken over`,
      advice: `The client library must find the new leader or coordinator by itself. Try a newer version of ${library}.`,
      remedies: source === 'group' || source === 'transaction' ? [] : ['refresh-metadata'],
    }),
  },
} as const satisfies CauseDeclarations;

/** The brokers that were away for a long part of the stall, and were healed before it ended. */
const listLongAbsences = (stall: Span, { absences }: WireEvidence): WireEvidence['absences'] =>
  absences.filter(
    ({ fromNs, healingNs }) =>
      healingNs - Math.max(fromNs, stall.fromNs) > longAbsenceNs && healingNs < stall.toNs,
  );

/** The service sent all its lookups of leaders or coordinators to a broker that did not respond. */
function findOnlyAskedBroker(stall: Span, evidence: WireEvidence): Finding | undefined {
  const [absence] = listLongAbsences(stall, evidence);
  if (absence === undefined) return undefined;
  const { broker, healingNs } = absence;
  for (const api of lookupApis) {
    const lookups = evidence.wire.requests.filter(
      (each) => each.api === api && each.toNs > stall.fromNs && each.toNs < healingNs,
    );
    const attempts = lookups.length;
    if (attempts >= manyAttempts && lookups.every((each) => each.broker === broker && isUnanswered(each)))
      return { broker, api, attempts, waitedMs: ceilMs(getLengthNs(stall)) };
  }
  return undefined;
}

/** The output resumed only when the broker was back, although others had long taken over its work. */
function findNeededBroker(stall: TracedStall, evidence: WireEvidence): Finding | undefined {
  // A shorter timeout does not help a client that returns to the same broker after each one.
  const hasRetriedInVain = Map.groupBy(stall.silent, ({ api }) => api)
    .values()
    .some(({ length }) => length >= manyAttempts);
  if (stall.unexplained === undefined && !hasRetriedInVain) return undefined;
  const absence = listLongAbsences(stall, evidence).find(({ toNs }) => stall.toNs < toNs + 2 * reactionNs);
  // After a crash, the service may have waited for its earlier session instead.
  if (absence === undefined || evidence.interruptions.length > 0) return undefined;
  const { broker } = absence;
  const attempts = countAttempts(broker, stall, evidence);
  return { broker, attempts, waitedMs: ceilMs(getLengthNs(stall)) };
}

/** The service kept trying the former leader or coordinator, and asked for the new one late or never. */
function findStaleBroker(evidence: WireEvidence): Finding | undefined {
  const stall = traceStall(evidence)?.unexplained;
  // Healthy clients limit how often they ask, franz-go for example to once in 5 s.
  if (stall === undefined || getLengthNs(stall) < 2 * reactionNs) return undefined;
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
  const found = { source: late?.about, waitedMs: ceilMs(getLengthNs(stall)) };
  if (worst!.attempts >= manyAttempts) return { ...found, ...worst };
  // A process that sent nothing to any broker may have been frozen or blocked.
  if (getLengthNs(findUncovered(stall, wire.requests)) > getLengthNs(stall) / 2) return undefined;
  const dead = listRefusals(wire).find(({ fromNs, toNs }) => fromNs < early.fromNs && toNs > early.toNs);
  return dead && late && evidence.interruptions.length === 0 ? { ...found, broker: dead.broker } : undefined;
}

/** Connections and requests to the broker that failed. */
function countAttempts(broker: string, span: Span, { wire }: WireEvidence): number {
  const isOwn = (each: { broker: string }, atNs: number): boolean =>
    each.broker === broker && atNs > span.fromNs && atNs < span.toNs;
  const dials = sum(wire.connections, (each) => (isOwn(each, each.timeNs) ? each.failed : 0));
  const requests = wire.requests.filter((each) => each.outcome !== 'ok' && isOwn(each, each.toNs));
  // One attempt can be both.
  return Math.max(dials, countRequests(requests));
}
