/**
 * Divides an outage by cause. The strongest evidence comes first: the group's coordinator, the logs, and then
 * the timing.
 */

import { nsPerMs, type Span } from '../time.ts';
import type { DelayEvidence } from './evidence.ts';
import { briefNs, noticeableNs, type Outage } from './outage.ts';
import { collectParts, type Parts } from './parts.ts';
import type { DelayPart } from './schema.ts';
import { readSigns, type Signs } from './signs.ts';

interface Division {
  outage: Outage;
  evidence: DelayEvidence;
  signs: Signs;
  parts: Parts;
}

export function divide(outage: Outage, evidence: DelayEvidence): DelayPart[] {
  const { does, isOwn, reachableNs } = outage;
  const parts = collectParts(outage, evidence);
  const division = { outage, evidence, parts, signs: readSigns(outage, evidence) };
  parts.addClusterOutages(outage.fromNs + briefNs, () => {});
  parts.add(reachableNs, 'cut');

  if (wasThrottled(outage, evidence)) {
    parts.add(outage.toNs, 'quota');
    return parts.list;
  }

  let isRebalancing = false;
  /** In the new protocol, a group does not rebalance while it waits for a lost member. */
  let expiredNs: number | undefined;
  for (const { timeNs, what, group } of evidence.groups) {
    if (does === 'writes' || !isOwn(group) || timeNs >= outage.toNs) continue;
    if (what === 'member-expired') {
      if (isRebalancing) parts.add(timeNs, 'session', 'session.timeout.ms');
      else expiredNs = timeNs;
      continue;
    }
    if (what === 'rebalance-began') addSilence(division, timeNs);
    else {
      // Brokers decide this session timeout, no setting of the client.
      if (expiredNs !== undefined) parts.add(expiredNs, 'session');
      if (isRebalancing || expiredNs !== undefined) parts.add(timeNs, 'rebalancing');
    }
    isRebalancing = what === 'rebalance-began';
    expiredNs = undefined;
  }
  addSilence(division, outage.toNs);
  return parts.list;
}

/** A wait that a broker has imposed goes on after the quota is removed, so any overlap is enough. */
function wasThrottled({ does, isOwn, fromNs, toNs }: Outage, { quotas, hanging }: DelayEvidence): boolean {
  const overlaps = (span: Span): boolean => span.fromNs < toNs && span.toNs > fromNs;
  if (does === 'reads' || hanging.some(overlaps)) return false;
  return quotas.some((each) => overlaps(each) && each.clientIds.some(isOwn));
}

/** Adds a time in which the client's group did not rebalance. */
function addSilence(division: Division, toNs: number): void {
  const { outage, signs, parts } = division;
  if (toNs <= parts.atNs) return;
  for (const { fromNs, toNs: untilNs, cause, setting, value } of signs.loggedWaits) {
    if (untilNs <= parts.atNs || fromNs >= toNs) continue;
    // A wait of unknown length that ended after the outage may have begun after it, too.
    if (fromNs === -Infinity && untilNs > outage.toNs + briefNs) continue;
    addPause(division, fromNs);
    parts.addLogged(Math.min(untilNs, toNs), cause, { setting, value });
  }
  for (const contact of signs.outdated) {
    if (contact.toNs <= parts.atNs || contact.fromNs >= toNs) continue;
    addPause(division, contact.fromNs);
    parts.add(Math.min(contact.toNs, toNs), 'metadata', 'metadata.max.age.ms');
  }
  addPause(division, toNs);
}

/** Adds a time that neither a logged wait nor outdated metadata explains. */
function addPause(division: Division, toNs: number): void {
  const { outage, evidence, signs, parts } = division;
  const { does, logsTimeouts } = outage;
  // Retries follow an outage of the cluster, so they do not explain a short time before it.
  parts.addClusterOutages(toNs, (untilNs) =>
    untilNs - parts.atNs < noticeableNs ? parts.add(untilNs, 'unknown') : addPause(division, untilNs),
  );
  if (does === 'serves' && signs.wasSilent(parts.atNs, toNs)) {
    const { setting, value = null } = signs.findLatePause(toNs) ?? {};
    if (setting === undefined) parts.add(toNs, 'silence');
    else parts.addLogged(toNs, 'retries', { setting, value });
    return;
  }
  // The partition is served, so the dead broker had another task. Clocks and logs may differ a little.
  const declaredNs = evidence.declaredDeadNs.findLast(
    (timeNs) => timeNs > parts.atNs && timeNs <= toNs + 1e9,
  );
  if (does === 'reads' && declaredNs !== undefined) parts.add(Math.min(declaredNs, toNs), 'coordinator');

  const loggedNs = signs.findTimeoutNs(parts.atNs, toNs);
  if (loggedNs !== undefined) {
    parts.add(loggedNs, 'answer', 'request.timeout.ms');
    addRetries(division, toNs, { hasTimedOut: true });
  } else if ((!logsTimeouts && signs.isAsLongAsTimeout(toNs)) || signs.hasWaitedForPaused(parts.atNs, toNs)) {
    parts.add(toNs, 'answer', 'request.timeout.ms');
  } else if (signs.hasWaitedForFetch(parts.atNs, toNs)) {
    parts.add(toNs, 'idle-fetch', 'fetch.max.wait.ms');
  } else {
    addRetries(division, toNs, { hasTimedOut: false });
  }
}

function addRetries(
  { outage, parts }: Division,
  toNs: number,
  { hasTimedOut }: { hasTimedOut: boolean },
): void {
  const { timeouts } = outage;
  const backoff =
    timeouts['retry.backoff.max.ms'] === undefined ? 'retry.backoff.ms' : 'retry.backoff.max.ms';
  // Only after a timeout is it certain that the client retries.
  const longestRetryMs = hasTimedOut ? (timeouts[backoff] ?? 0) : 1_000;
  const isRetry = toNs - parts.atNs <= (longestRetryMs + 1_000) * nsPerMs;
  parts.add(toNs, isRetry ? 'retries' : 'unknown', isRetry ? backoff : undefined);
}
