/**
 * Finds the part of each outage that is the start of a node. A JVM starts in 3 s on an idle machine and in a
 * minute on a busy one, so that part says nothing about production.
 *
 * A start counts only if Kafka could not recover without the node, and only outside the wait for an old
 * session. Any other start merely takes place during an outage, and does not prolong it.
 */

import { hasEffect } from '../../model/history/fault-effects.ts';
import type { NodeStart } from '../../model/history/measures/node-starts.ts';
import {
  floorMs,
  getCoveredNs,
  getLengthNs,
  periodToSpan,
  type Span,
  toSpan,
} from '../../model/history/measures/time.ts';
import type { Availability, Window } from '../../model/history/measures/windows.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { findAvailability, listValues } from './measures.ts';
import { listStarts } from './recovery-time.ts';
import { findShortage } from './until-healed.ts';

/** No JVM starts faster. A shorter overlap is a hiccup that coincides with the start. */
const shortestStartMs = 1_000;

/** Sets `startMs` in the windows of a run that has just been measured, or that an earlier version stored. */
export function markNodeStarts<Run extends MeasuredRun>(run: Run): Run {
  const starts = isExisting(run) ? [] : listStarts(run).filter((start) => isNeeded(start, run));
  if (starts.length === 0) return run;
  const findWaits = (...ofKafka: (Availability | null)[]): Span[] =>
    ofKafka.flatMap(listWindows).flatMap((window) => starts.flatMap((start) => findWait(window, start, run)));
  // Clients can write and read without a controller. If they do not, they have a reason of their own.
  const [ofRecords, ofAdmin] = [findWaits(run.produce, run.consume), findWaits(run.admin)];
  for (const availability of new Set(listValues(run).map(({ measure }) => findAvailability(run, measure)))) {
    for (const window of listWindows(availability)) {
      const startMs = floorMs(getCoveredNs(toSpan(window), availability === run.admin ? ofAdmin : ofRecords));
      if (startMs >= shortestStartMs) window.startMs ??= startMs;
    }
  }
  return run;
}

/** Its nodes start on its own machines, as they do in production. Early versions did not store the flag. */
const isExisting = ({ cluster }: MeasuredRun): boolean =>
  cluster.isExisting ?? (cluster.bootMs === 0 && Object.keys(cluster.images).length === 0);

const listWindows = (availability: Availability | null | undefined): Window[] =>
  availability?.partitions.flatMap(({ windows }) => windows) ?? [];

/** Whether too few voters or replicas were left when the node began to start. */
function isNeeded({ node, fromMs, toMs }: NodeStart, run: MeasuredRun): boolean {
  const damaged = run.faults.filter(
    ({ kind, injectedAtMs, healedAtMs }) =>
      !hasEffect(kind, 'restarts') && injectedAtMs <= fromMs && fromMs < (healedAtMs ?? Infinity),
  );
  const starting = listStarts(run).filter((other) => other.fromMs < toMs && fromMs < other.toMs);
  const roles = getRoles(node, run);
  const lost = [...damaged.flatMap(({ nodes }) => nodes), ...starting.map((each) => each.node)];
  const shortage = findShortage(
    run,
    lost.filter((other) => getRoles(other, run).some((role) => roles.includes(role))),
  );
  return shortage !== undefined && (shortage.of === 'voters' || roles.includes('broker'));
}

/** The times in which an outage of Kafka waited for the start of the node, and not for a timeout. */
function findWait(window: Window, start: NodeStart, run: MeasuredRun): Span[] {
  const { fromMs, sessionWait = inferSessionWait(start, run) } = start;
  if (window.fromMs > fromMs) return [];
  const toMs = Math.min(start.toMs, window.fromMs + window.atMostMs);
  const periods = sessionWait
    ? [
        { fromMs, toMs: Math.min(toMs, sessionWait.fromMs) },
        { fromMs: sessionWait.toMs, toMs },
      ]
    : [{ fromMs, toMs }];
  return periods.map(periodToSpan).filter((span) => getLengthNs(span) > 0);
}

/** Earlier versions did not store the wait with the start. */
function inferSessionWait({ node, fromMs, toMs }: NodeStart, run: MeasuredRun): NodeStart['sessionWait'] {
  const { wholeCluster, faults, recovery, processes } = run;
  const isWithin = (atMs: number): boolean => fromMs < atMs && atMs <= toMs;
  const refusal = wholeCluster?.controllerWaits?.find(
    (each) => each.is === 'registration' && isWithin(each.fromMs),
  );
  if (refusal !== undefined) return { fromMs: refusal.fromMs, toMs: refusal.fromMs + refusal.forMs };
  const expiredMs = faults[0]!.injectedAtMs + (recovery.detectedMs ?? Infinity);
  if (isWithin(expiredMs)) return { fromMs, toMs: expiredMs };
  // If nothing shows when the session of a crashed broker expired, no part of its start is proved to be ours.
  const hasCrashed = faults.some(({ kind, nodes }) => hasEffect(kind, 'crashes') && nodes.includes(node));
  const isUnknown = processes.starts === undefined && recovery.detectedMs === null;
  return isUnknown && hasCrashed && getRoles(node, run).includes('broker') ? { fromMs, toMs } : undefined;
}

const getRoles = (node: string, { cluster }: MeasuredRun): string[] =>
  cluster.nodes.find(({ name }) => name === node)?.roles ?? [];
