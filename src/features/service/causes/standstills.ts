/** What a service that never resumed was doing at the end of the run, long after the healing. */
import { ceilMs, nsPerMs } from '../../../model/history/measures/time.ts';
import { isMissing, type JudgedInput } from '../measure/ledger.ts';
import { getTopic, isUnanswered, type Requests } from '../measure/wire-history.ts';
import type { Cause, WireEvidence } from './cause.ts';

/** Longer than the longest poll and the longest backoff of any library's defaults. */
const endingNs = 15_000 * nsPerMs;
const manyErrors = 3;

export function findStuckCauses(evidence: WireEvidence): Cause[] {
  const { isStuck, endNs, oldAddressDialsNs, interruptions, wire } = evidence;
  const fromNs = endNs - endingNs;
  if (!isStuck) return [];
  if (oldAddressDialsNs.some((ns) => ns > fromNs)) return [{ kind: 'old-address' }];
  const last = wire.requests.filter(({ toNs }) => toNs > fromNs);
  const error = findRepeatedError(last);
  if (error !== undefined) return [error];
  const isWaiting = last.some((each) => each.outcome === 'open' && each.fromNs < fromNs);
  if (isWaiting || interruptions.some(({ toNs }) => toNs > fromNs)) return [];
  if (last.length > 0) return findStoppedPart(last, evidence);
  // An API without a consumer is silent when its producer has stopped.
  if (wire.fetches.length === 0) return [];
  const silentNs = endNs - wire.requests.reduce((latest, { toNs }) => Math.max(latest, toNs), 0);
  return [{ kind: 'consumer-stopped', waitedMs: ceilMs(Math.min(silentNs, endNs - evidence.healedNs)) }];
}

/** A broker has answered all requests of one kind with the same error. */
function findRepeatedError(last: readonly Requests[]): Cause | undefined {
  const answered = last.filter((each) => !isUnanswered(each));
  for (const same of Map.groupBy(answered, ({ api, broker }) => `${api} ${broker}`).values()) {
    const { api, broker, outcome } = same[0]!;
    const attempts = same.reduce((sum, { count }) => sum + count, 0);
    // A client may begin each connection with a version that the broker lacks.
    if (outcome === 'ok' || api === 'ApiVersions' || attempts < manyErrors) continue;
    if (same.every((each) => each.outcome === outcome))
      return { kind: 'repeated-error', api, broker, error: outcome, attempts };
  }
  return undefined;
}

/** The service still sends requests. Its fetch offsets show whether the consumer has stopped. */
function findStoppedPart(last: readonly Requests[], evidence: WireEvidence): Cause[] {
  const { wire, inputs, endNs, hasStore } = evidence;
  // In a chain, another service may be the reader of the inputs.
  const read = new Set(wire.fetches.map(({ source }) => getTopic(source)));
  const stops = listStops(inputs.filter(({ source }) => read.has(getTopic(source)))).map(
    ({ source, offset }) => {
      const fetch = wire.fetches.findLast((each) => each.source === source);
      const isFetching = fetch !== undefined && fetch.atNs > endNs - endingNs;
      return { source, offset, isFetching, isReceived: fetch !== undefined && fetch.highest > offset! };
    },
  );
  const hasSent = (api: string): boolean => last.some((each) => each.api === api);
  const received = stops.find(({ isReceived }) => isReceived);
  const unfetched = stops.find(({ isFetching }) => !isFetching);
  if (received === undefined)
    return unfetched
      ? [{ kind: 'stopped-fetching', source: unfetched.source, offset: unfetched.offset }]
      : [];
  if (hasStore || hasSent('Produce')) return [];
  return [{ kind: 'stopped-writing', source: received.source, offset: received.offset }];
}

/** For each partition that is stuck, the input after its last output. */
function listStops(inputs: readonly JudgedInput[]): JudgedInput[] {
  const placed = inputs.filter(({ offset }) => offset !== undefined);
  return [...Map.groupBy(placed, ({ source }) => source).values()].flatMap(
    (own) => own[own.findLastIndex((each) => !isMissing(each)) + 1] ?? [],
  );
}
