/** Why a service never resumed. Most of these read what it was doing at the end, long after the healing. */

import { max } from 'd3-array';
import { formatCount, formatDuration } from '../../../base/text/words.ts';
import { ceilMs, getLengthNs, nsPerMs } from '../../../model/history/measures/time.ts';
import { observationLagNs } from '../measure/group-history.ts';
import { type JudgedInput, listStops } from '../measure/ledger.ts';
import { measureNewPartitions } from '../measure/new-partitions.ts';
import { countRequests, getTopic, isUnanswered, type Requests } from '../measure/wire-history.ts';
import { getPartition, listFetchedSources } from '../progress/progress.ts';
import { type CauseDeclarations, type Finding, type FindingOf, select } from './cause.ts';
import { type CauseEvidence, searchRequests, type WireEvidence } from './evidence.ts';
import { describeRecord } from './phrases.ts';
import { findPause } from './trace-stall.ts';

type Ending = FindingOf<
  'old-address' | 'repeated-error' | 'consumer-stopped' | 'stopped-fetching' | 'stopped-writing'
>;

type Place = Pick<JudgedInput, 'source' | 'offset'>;

/** Longer than the longest poll and the longest backoff of any library's defaults. */
const endingNs = 15_000 * nsPerMs;
const manyErrors = 3;

const readLastRequests = searchRequests(findEnding);

export const stuckCauses = {
  'delayed-tasks': {
    explains: 'endless-wait',
    find: findDelayedTasks,
    word: ({ waitedMs = 0 }) => ({
      action: 'Lower scheduled.rebalance.max.delay.ms in Kafka Connect',
      evidence: `Connect logged that it leaves tasks unassigned for ${formatDuration(waitedMs)}, to wait for a worker that has left its group`,
      advice:
        'A worker that loses its coordinator can count as such a worker itself. Use a few seconds: with 0, Connect 3.5.1 does not assign the tasks again. With a lower value, tasks also move during short restarts.',
    }),
  },
  'unread-partitions': {
    explains: 'endless-wait',
    find: select('unread-partitions', findUnreadPartitions),
    word: ({ source }, library) => ({
      action: 'Let the consumer look for new partitions',
      evidence: `the service kept reading its old partitions, but never began to read the new partition ${source}`,
      advice: `If it looks for them less often than --patience, raise that. Otherwise, check the settings and the version of ${library}.`,
      remedies: ['watch-partitions'],
    }),
  },
  'fixed-partitions': {
    explains: 'endless-wait',
    find: select('fixed-partitions', findUnreadPartitions),
    word: ({ source }) => ({
      action: 'Read all partitions of the topic',
      evidence: `even after a restart, the service read only its old partitions, and not ${source}`,
      advice: 'Subscribe to the topic, or look up its partitions instead of assigning a fixed list.',
    }),
  },
  'old-address': {
    explains: 'endless-wait',
    find: select('old-address', readLastRequests),
    word: (_, library) => ({
      action: 'Look up the names of the brokers for each new connection',
      evidence:
        'the brokers returned with another IP address, but the service still tried the old one at the end of the run',
      advice: `Check for a DNS cache that never expires, such as networkaddress.cache.ttl=-1 in a JVM. If there is none, try a newer version of ${library}.`,
    }),
  },
  'repeated-error': {
    explains: 'endless-wait',
    find: select('repeated-error', readLastRequests),
    word: ({ api, broker, error }, library) => ({
      action: `Recover from ${error}`,
      evidence: `until the end of the run, the service kept sending ${api} requests that ${broker} rejected with ${error}`,
      advice: `Repeating the request does not help. If this error persists, the service must create a new client or exit. Also try a newer version of ${library}.`,
    }),
  },
  'consumer-stopped': {
    explains: 'endless-wait',
    yieldsTo: ['delayed-tasks', 'old-address', 'repeated-error'],
    find: findStoppedConsumer,
    word: ({ waitedMs }) => ({
      action: 'Restart the consumer when it stops, or exit',
      evidence:
        waitedMs === undefined
          ? 'the consumer has left its group and has not returned, although the service is still running'
          : `the service is still running, but sent no request for ${formatDuration(waitedMs)} although Kafka was available`,
      advice:
        'Find the reason in the log of the service. If the log has none, the process may be frozen or its handler blocked, so take a thread dump.',
      remedies: ['survive-error', 'restart-consumer'],
    }),
  },
  'stopped-fetching': {
    explains: 'endless-wait',
    yieldsTo: ['delayed-tasks', 'unread-partitions', 'fixed-partitions', 'consumer-stopped'],
    isSymptom: true,
    find: (evidence) =>
      findUnfetched(evidence.waiting ?? [], evidence, evidence.untilNs) ??
      select('stopped-fetching', readLastRequests)(evidence),
    word: (cause) => ({
      action: 'Find out why the consumer no longer fetches',
      evidence: `the service still sends requests, but no longer fetches ${cause.source}, where offset ${formatCount(cause.offset!)} waits`,
      advice:
        'The requests do not show why. Look in its log and in a thread dump for a blocked handler, or for a partition that your code, your framework or the client library has paused.',
    }),
  },
  'stopped-writing': {
    explains: 'endless-wait',
    yieldsTo: ['consumer-stopped'],
    isSymptom: true,
    claims: ['the record was fetched'],
    find: select('stopped-writing', readLastRequests),
    word: (cause) => ({
      action: 'Find out why the service no longer writes',
      evidence: `the consumer has fetched ${describeRecord(cause)}, but the service no longer sends any Produce request`,
      advice: 'The requests do not show why. Its log or a thread dump shows where the record waits.',
    }),
  },
} as const satisfies CauseDeclarations;

/** The first of these places that the service no longer fetches. */
function findUnfetched(
  places: readonly Place[],
  { progress }: CauseEvidence,
  endNs: number,
): Finding | undefined {
  const first = places.find(({ source }) =>
    getPartition(progress, source).fetched.every(({ atNs }) => atNs < endNs - endingNs),
  );
  return first && progress.hasRequests ? { source: first.source, offset: first.offset } : undefined;
}

/** Kafka Connect has announced a delay, and no output came until it was over, or until the run ended. */
function findDelayedTasks({ taskDelays = [], stalls, endNs }: CauseEvidence): Finding | undefined {
  const delay = taskDelays.find(({ timeNs, delayMs }) => {
    const untilNs = Math.min(endNs, timeNs + delayMs * nsPerMs) - observationLagNs;
    return stalls.some(({ fromNs, toNs }) => fromNs < timeNs && toNs > untilNs);
  });
  return delay && { waitedMs: delay.delayMs };
}

/** Only the new partitions are stuck, and the service has neither been assigned them nor fetched them. */
function findUnreadPartitions(
  evidence: CauseEvidence,
): FindingOf<'unread-partitions' | 'fixed-partitions'>[] {
  const { isStuck, inputs, states, progress, addedPartitions } = evidence;
  const assigned = states.at(-1)?.members.flatMap(({ partitions }) => partitions) ?? [];
  const known = new Set([...assigned, ...listFetchedSources(progress)]);
  const waiting = inputs.filter(({ copies }) => copies === 0).map(({ source }) => source);
  const isUnread = (source: string): boolean =>
    Boolean(addedPartitions?.sources.includes(source)) && !known.has(source);
  if (!isStuck || waiting.length === 0 || !waiting.every(isUnread)) return [];
  const { wasRestarted } = measureNewPartitions(evidence)!;
  return [{ kind: wasRestarted ? 'fixed-partitions' : 'unread-partitions', source: waiting.toSorted()[0] }];
}

/** The service sends no requests, or its group has no members, although its instances are running. */
function findStoppedConsumer(evidence: CauseEvidence): Finding | undefined {
  const { states, interruptions, isStuck } = evidence;
  if (!isStuck) return undefined;
  const pause = findPause(evidence);
  if (pause !== undefined) return { waitedMs: ceilMs(getLengthNs(pause)) };
  const hasLeft = interruptions.length === 0 && states.at(-1)?.members.length === 0;
  return select('consumer-stopped', readLastRequests)(evidence) ?? (hasLeft ? {} : undefined);
}

function findEnding(evidence: WireEvidence): Ending[] {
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
  if (listFetchedSources(evidence.progress).length === 0) return [];
  const silentNs = endNs - (max(wire.requests, ({ toNs }) => toNs) ?? 0);
  return [{ kind: 'consumer-stopped', waitedMs: ceilMs(Math.min(silentNs, endNs - evidence.healedNs)) }];
}

/** A broker has answered all requests of one kind with the same error. */
function findRepeatedError(last: readonly Requests[]): Ending | undefined {
  const answered = last.filter((each) => !isUnanswered(each));
  for (const same of Map.groupBy(answered, ({ api, broker }) => `${api} ${broker}`).values()) {
    const { api, broker, outcome } = same[0]!;
    const attempts = countRequests(same);
    // A client may begin each connection with a version that the broker lacks.
    if (outcome === 'ok' || api === 'ApiVersions' || attempts < manyErrors) continue;
    if (same.every((each) => each.outcome === outcome))
      return { kind: 'repeated-error', api, broker, error: outcome, attempts };
  }
  return undefined;
}

/** The service still sends requests. Its fetch offsets show whether the consumer has stopped. */
function findStoppedPart(last: readonly Requests[], evidence: WireEvidence): Ending[] {
  const { progress, inputs, endNs, hasStore } = evidence;
  // In a chain, another service may be the reader of the inputs.
  const read = new Set(listFetchedSources(progress).map(getTopic));
  const stops = listStops(
    inputs.filter(({ source, offset }) => offset !== undefined && read.has(getTopic(source))),
  );
  const hasSent = (api: string): boolean => last.some((each) => each.api === api);
  const received = stops.find(
    ({ source, offset }) => (getPartition(progress, source).fetched.at(-1)?.offset ?? -1) > offset!,
  );
  // A consumer that fetches only other partitions has paused these, and may never have got the record.
  const isPaused = hasSent('Fetch') && stops.every((stop) => findUnfetched([stop], evidence, endNs));
  if (received && !isPaused && !hasStore && !hasSent('Produce'))
    return [{ kind: 'stopped-writing', source: received.source, offset: received.offset }];
  const unfetched = findUnfetched(stops, evidence, endNs);
  return unfetched ? [{ kind: 'stopped-fetching', ...unfetched }] : [];
}
