import { nsPerMs, type Span } from '../time.ts';
import type { DelayEvidence } from './evidence.ts';
import { noticeableNs, type Outage, shortestPartNs } from './outage.ts';

type LoggedWait = DelayEvidence['waits'][number];

export interface Signs {
  loggedWaits: LoggedWait[];
  /** Requests that a broker answered that did not lead the partition any more. */
  outdated: Span[];
  /** Until when the client waited for an answer, by its log; undefined if it did not. */
  findTimeoutNs(fromNs: number, toNs: number): number | undefined;
  isAsLongAsTimeout(toNs: number): boolean;
  wasSilent(fromNs: number, toNs: number): boolean;
  findLatePause(toNs: number): LoggedWait | undefined;
  hasWaitedForFetch(fromNs: number, toNs: number): boolean;
  hasWaitedForPaused(fromNs: number, toNs: number): boolean;
}

/** What the logs and the timing show about the cause of a client's pause. */
export function readSigns(outage: Outage, evidence: DelayEvidence): Signs {
  const { client, does, isOwn, timeouts } = outage;
  const loggedWaits = evidence.waits.filter((each) => each.client === client && each.does === does);
  const changes = evidence.leaders.filter((each) => outage.isConcerned(each.partition));
  const outdated = evidence.contacts.flatMap(({ client, broker, partition, fromNs, toNs, ...contact }) => {
    const change = changes.findLast((each) => each.partition === partition && each.timeNs < toNs);
    if (!isOwn(client) || contact.does !== does || change === undefined || change.leader === broker)
      return [];
    return [{ fromNs: Math.max(fromNs, change.timeNs), toNs }];
  });
  /** After its timeout, the client still needs new metadata and a connection. */
  const isAsLongAsTimeout = (toNs: number) => {
    const { 'request.timeout.ms': timeoutMs } = timeouts;
    const laterMs = (Math.min(toNs, outage.toNs) - outage.fromNs) / nsPerMs - (timeoutMs ?? Infinity);
    return laterMs >= 0 && laterMs <= 2_000;
  };
  const findTimeoutNs = (fromNs: number, toNs: number): number | undefined => {
    const waitNs = (timeouts['request.timeout.ms'] ?? 0) * nsPerMs;
    const own = evidence.timeouts.filter((each) => each.client === client && each.does === does);
    const isWithin = ({ timeNs }: { timeNs: number }) => timeNs > fromNs && timeNs <= toNs;
    // The group may have changed while the client was still waiting.
    const isLater = ({ timeNs }: { timeNs: number }) => timeNs > toNs && timeNs - waitNs < fromNs;
    return own.findLast(isWithin)?.timeNs ?? (own.some(isLater) ? toNs : undefined);
  };
  const wasSilent = (fromNs: number, toNs: number) =>
    toNs - fromNs >= noticeableNs &&
    // A request that a frozen broker has not answered is in no log.
    !evidence.hanging.some((each) => each.fromNs < toNs && each.toNs > fromNs) &&
    evidence.requests.some((each) => each.toNs <= fromNs + noticeableNs) &&
    !evidence.requests.some(
      (each) => each.fromNs < toNs - shortestPartNs && each.toNs > fromNs + noticeableNs,
    );
  /**
   * kafkajs logs a pause, but asks for metadata before it begins. So a later silence of just this length is
   * that pause.
   */
  const findLatePause = (toNs: number) => {
    const lastRequestNs = Math.max(
      ...evidence.requests.map((each) => each.toNs).filter((ns) => ns < toNs - noticeableNs),
    );
    return loggedWaits.find(
      (wait) =>
        wait.cause === 'retries' &&
        wait.toNs > outage.fromNs &&
        wait.fromNs < lastRequestNs &&
        Math.abs(toNs - lastRequestNs - (wait.toNs - wait.fromNs)) < 500 * nsPerMs,
    );
  };
  /**
   * One empty fetch delays the new metadata, and a second one the request to the new leader. More have
   * another cause.
   */
  const hasWaitedForFetch = (fromNs: number, toNs: number) =>
    client === 'kafkajs' &&
    does === 'reads' &&
    toNs - fromNs <= (2 * (timeouts['fetch.max.wait.ms'] ?? 0) + 1_000) * nsPerMs &&
    evidence.idleFetchesNs.some((endNs) => endNs <= toNs && toNs - endNs < shortestPartNs);
  /** The healing is recorded when the node has answered a ping, so a client can be a little faster. */
  const hasWaitedForPaused = (fromNs: number, toNs: number) =>
    toNs - fromNs >= noticeableNs &&
    toNs - fromNs < (timeouts['request.timeout.ms'] ?? Infinity) * nsPerMs &&
    evidence.resumedNs.some((timeNs) => Math.abs(toNs - timeNs) < 1_000 * nsPerMs);
  return {
    loggedWaits,
    outdated,
    findTimeoutNs,
    isAsLongAsTimeout,
    wasSilent,
    findLatePause,
    hasWaitedForFetch,
    hasWaitedForPaused,
  };
}
